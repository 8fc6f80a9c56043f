package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.protocol.swim.RosterView;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of this library, written into it by the build. */
public final class Version {

    /** Releases up to this one all have version 1 of the protocol. */
    private static final int LAST_WITH_PROTOCOL_1 = 9;

    private static final String CURRENT = read();

    private Version() {}

    /**
     * The version and the number of the release, such as {@code 0.2.0+5}. Starters of other releases call this to
     * detect a mismatch, so it must not move.
     */
    public static String current() {
        return CURRENT;
    }

    /**
     * The version of the protocol, which grows by one with each release. A node offers it and the one before, so the
     * handshake refuses a peer whose highest version is more than one behind.
     */
    public static int protocol() {
        return RosterView.releaseOf(CURRENT) - LAST_WITH_PROTOCOL_1 + 1;
    }

    private static String read() {
        Properties properties = new Properties();
        try (InputStream resource = Version.class.getResourceAsStream("version.properties")) {
            if (resource == null) {
                throw new IllegalStateException("version.properties is missing from the jar");
            }
            properties.load(resource);
        } catch (IOException e) {
            throw new UncheckedIOException("version.properties cannot be read", e);
        }
        return properties.getProperty("version", "");
    }
}
