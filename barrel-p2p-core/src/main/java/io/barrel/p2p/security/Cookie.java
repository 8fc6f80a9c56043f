package io.barrel.p2p.security;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.Sha256;
import io.barrel.p2p.internal.base.text.UserText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import javax.crypto.Mac;

/** The secret that all nodes of a cluster share. Its text never appears in {@code toString}, logs or errors. */
public final class Cookie {

    /**
     * The well-known default, which is no secret. Unless it is {@linkplain TrustMode#STRICT strict}, a node with this
     * cookie listens on loopback only, and does not start if a setting reaches beyond its host.
     */
    public static final Cookie PLACEHOLDER = of("barrel_p2p");

    /** The default, and those that the guide and the sample of earlier releases have published. */
    private static final Set<Cookie> PUBLIC =
            Set.of(PLACEHOLDER, of("choose-a-secret-of-your-own"), of("sample-only-choose-a-secret-of-your-own"));

    private final byte[] secret;

    private Cookie(byte[] secret) {
        this.secret = secret;
    }

    /**
     * The cookie of that text.
     *
     * @throws InvalidConfigurationException if it is empty or longer than 1,024 bytes
     */
    public static Cookie of(String text) {
        byte[] secret = text.getBytes(StandardCharsets.UTF_8);
        if (secret.length == 0 || secret.length > 1024) {
            throw new InvalidConfigurationException(
                    "cookie", "******", "must have 1 to 1024 bytes, has " + secret.length);
        }
        return new Cookie(secret);
    }

    /**
     * The default and the published examples.
     *
     * @hidden
     */
    @InternalApi
    public static Set<Cookie> published() {
        return PUBLIC;
    }

    /** Whether this is the well-known default. */
    public boolean isPlaceholder() {
        return equals(PLACEHOLDER);
    }

    /**
     * Whether anybody can know it: it is the default, a published example or empty, apart from quotes and blanks.
     *
     * @hidden
     */
    @InternalApi
    public boolean isPublic() {
        String text = UserText.value(new String(secret, StandardCharsets.UTF_8));
        return text.isEmpty() || PUBLIC.contains(of(text));
    }

    /**
     * Whether it begins or ends with white space or an invisible character, as pasted secrets and those mounted from a
     * file often do. These characters are part of the cookie: a node whose cookie lacks them is refused.
     */
    public boolean hasBlankEnds() {
        String text = new String(secret, StandardCharsets.UTF_8);
        return !UserText.strip(text).equals(text);
    }

    /**
     * A new HMAC-SHA-256 with this cookie as its key.
     *
     * @hidden
     */
    @InternalApi
    public Mac newMac() {
        return Sha256.newMac(secret);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Cookie cookie && Arrays.equals(secret, cookie.secret);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(secret);
    }

    @Override
    public String toString() {
        return "Cookie[******]";
    }
}
