package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.wire.NodeId;
import java.util.Locale;
import java.util.regex.Pattern;

/** The name of a node without a configured one: {@code <prefix>-<first 8 hex digits of its fingerprint>@<hostname>}. */
final class NodeNameGenerator {

    private static final int MAX_PREFIX = 100;
    private static final int FINGERPRINT_DIGITS = 8;
    private static final int MAX_HOST = NodeId.MAX_LENGTH - MAX_PREFIX - FINGERPRINT_DIGITS - 2;
    private static final Pattern FINGERPRINT = Pattern.compile("[0-9A-Fa-f]{8,}");

    private NodeNameGenerator() {}

    /**
     * Derives a name. Characters that a node name may not have are replaced by {@code -}. The prefix is cut at 100
     * characters, the host name at 145.
     *
     * @param prefix such as the name of the application; if no character of it can be used, {@code node} is
     * @param fingerprint of the node's first identity, hex
     * @param hostname if no character of it can be used, {@code localhost} is
     * @throws IllegalArgumentException if the fingerprint has fewer than 8 hex digits
     */
    public static NodeId of(String prefix, String fingerprint, String hostname) {
        if (!FINGERPRINT.matcher(fingerprint).matches()) {
            throw new IllegalArgumentException("a fingerprint needs at least 8 hex digits: '" + fingerprint + "'");
        }
        String digits = fingerprint.substring(0, FINGERPRINT_DIGITS).toLowerCase(Locale.ROOT);
        return NodeId.of(
                sanitize(prefix, MAX_PREFIX, "node") + '-' + digits + '@' + sanitize(hostname, MAX_HOST, "localhost"));
    }

    private static String sanitize(String text, int maxLength, String fallback) {
        String sanitized = text.replaceAll("[^A-Za-z0-9_.-]", "-").replaceFirst("^[.-]+", "");
        String bounded = sanitized.substring(0, Math.min(sanitized.length(), maxLength));
        return bounded.isEmpty() ? fallback : bounded;
    }
}
