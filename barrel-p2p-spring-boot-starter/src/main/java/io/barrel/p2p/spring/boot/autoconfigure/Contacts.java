package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.wire.MalformedInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads lists of contacts. The exception for an invalid contact names its property and index. */
final class Contacts {

    private static final String DNS = "dns:";

    private Contacts() {}

    /** Reads the contacts in a property; a contact without a port gets this node's own. */
    public static List<ContactSpec> parse(String property, List<String> texts, int listenPort) {
        return each(property, texts, text -> ContactSpec.parse(text, listenPort));
    }

    /** Reads the DNS names in a property, with or without the leading {@code dns:}. */
    static List<ContactSpec.Dns> parseNames(String property, List<String> texts, int listenPort) {
        return each(property, texts, text -> {
            String spec = UserText.value(text).regionMatches(true, 0, DNS, 0, DNS.length())
                    ? text
                    : DNS + UserText.value(text);
            return (ContactSpec.Dns) ContactSpec.parse(spec, listenPort);
        });
    }

    private static <T> List<T> each(String property, List<String> texts, Function<String, T> reader) {
        List<T> read = new ArrayList<>(texts.size());
        for (int i = 0; i < texts.size(); i++) {
            String text = texts.get(i);
            // Empty after a trailing comma, or for a variable without a value.
            if (UserText.value(text).isEmpty()) {
                continue;
            }
            try {
                read.add(reader.apply(text));
            } catch (MalformedInputException e) {
                throw new InvalidConfigurationException(
                        property + "[" + i + "]", text, "cannot be read as a contact: " + e.getMessage(), e);
            }
        }
        return read;
    }
}
