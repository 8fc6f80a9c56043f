package io.barrel.p2p.spring.boot.internal.support;

import io.barrel.p2p.internal.base.text.LogSafeText;
import java.util.Optional;

/** The warning of a duration that is written as a plain number. */
public final class MissingUnit {

    private MissingUnit() {}

    /** The text for a property; empty if its value has a unit, or is zero. */
    public static Optional<String> warning(String key, String value) {
        return Optional.of(value.strip())
                .filter(number -> number.matches("0*[1-9]\\d*"))
                .map(number -> LogSafeText.of(key) + "=" + number + " means " + number + "ms, because a number without"
                        + " a unit is in milliseconds. Write " + number + "s for seconds, or else " + number + "ms");
    }
}
