package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.PeerAddress;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code advertise-address}: {@code host} or {@code host:port}. An IPv6 address needs brackets if a port follows;
 * otherwise they are optional.
 *
 * @param host null if nothing is set; the core checks its form
 * @param port 0 if none is written
 */
record AdvertisedAddress(@Nullable String host, int port) {

    /**
     * Reads the property.
     *
     * @throws InvalidConfigurationException if the text after the host is not a port
     */
    static AdvertisedAddress parse(@Nullable String written) {
        String text = written == null ? null : UserText.value(written);
        if (text == null || !hasPort(text)) {
            return new AdvertisedAddress(text == null ? null : withoutBrackets(text), 0);
        }
        try {
            PeerAddress address = PeerAddress.parse(text);
            return new AdvertisedAddress(address.host(), address.port());
        } catch (MalformedInputException e) {
            throw new InvalidConfigurationException(
                    "advertise-address",
                    text,
                    "must have the form host or host:port, an IPv6 address in brackets before a port: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Text with several colons and no bracket is an IPv6 address without a port. */
    private static boolean hasPort(String text) {
        return text.startsWith("[")
                ? !text.endsWith("]")
                : text.indexOf(':') >= 0 && text.indexOf(':') == text.lastIndexOf(':');
    }

    private static String withoutBrackets(String text) {
        return text.startsWith("[") ? text.substring(1, text.length() - 1) : text;
    }
}
