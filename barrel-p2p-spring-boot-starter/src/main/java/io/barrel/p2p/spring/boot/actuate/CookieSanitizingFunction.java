package io.barrel.p2p.spring.boot.actuate;

import java.util.Locale;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

/**
 * Masks {@code barrel.p2p.cookie} and {@code barrel.p2p.previous-cookies} in the {@code env} and {@code configprops}
 * endpoints, however they are spelled and regardless of {@code show-values}.
 */
class CookieSanitizingFunction implements SanitizingFunction {

    @Override
    public SanitizableData apply(SanitizableData data) {
        String letters = data.getKey().replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
        return letters.equals("barrelp2pcookie") || letters.startsWith("barrelp2ppreviouscookies")
                ? data.withSanitizedValue()
                : data;
    }
}
