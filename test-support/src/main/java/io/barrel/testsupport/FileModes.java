package io.barrel.testsupport;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** POSIX modes, written as {@code rw-------}. */
public final class FileModes {

    private FileModes() {}

    /** Asserts that the file exists and, where files have modes, that it has this one. */
    public static void assertMode(Path file, String mode) throws IOException {
        assertThat(file).exists();
        if (HostFeature.POSIX_MODES.isPresent()) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .as("the mode of %s", file)
                    .isEqualTo(mode);
        }
    }

    /** Does nothing where files have no modes. */
    public static void setMode(Path file, String mode) throws IOException {
        if (HostFeature.POSIX_MODES.isPresent()) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
        }
    }
}
