package io.barrel.p2p.internal.runtime.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The version of this library, written into it by the build. */
public final class Version {

    private static final String CURRENT = read();

    private Version() {}

    /**
     * The version and the number of the release, such as {@code 0.2.0+5}. Starters of other releases call this to
     * detect a mismatch, so it must not move.
     */
    public static String current() {
        return CURRENT;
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
