package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Requires;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FreePortsTests {

    @TempDir
    private Path directory;

    @AfterEach
    void releaseLocks() {
        FileLocks.releaseAll();
    }

    @ParameterizedTest
    @EnumSource
    void portThatIsTakenLeadsToTheNext(FreePorts ports) throws IOException {
        int first = unused();
        try (Closeable everywhere = ports.bind(new InetSocketAddress(first));
                Closeable locally = ports.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), first + 1))) {
            assertThat(ports.claim(directory, null, first)).isEqualTo(first + 2);
            assertThat(everywhere).isNotSameAs(locally);
        }
    }

    @ParameterizedTest
    @EnumSource
    void portIsNotGivenAgainThoughNobodyListensThereYet(FreePorts ports) {
        int first = unused();

        assertThat(ports.claim(directory, null, first)).isEqualTo(first);
        assertThat(ports.claim(directory, null, first)).isEqualTo(first + 1);
    }

    @Test
    void portThatIsFreeAgainIsGivenAgain() throws IOException {
        int first = unused();
        try (Closeable taken = FreePorts.TCP.bind(new InetSocketAddress(first))) {
            assertThat(FreePorts.TCP.claim(directory, null, first)).isGreaterThan(first);
            assertThat(taken).isNotNull();
        }
        assertThat(FreePorts.TCP.claim(directory, null, first)).isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource
    @Requires(HostFeature.LOOPBACK_RANGE)
    void portOfAnotherAddressIsNotTaken(FreePorts ports) throws IOException {
        int first = unused();
        try (Closeable taken = ports.bind(new InetSocketAddress("127.0.0.2", first))) {
            assertThat(ports.claim(directory, "127.0.0.1", first)).isEqualTo(first);
            assertThat(taken).isNotNull();
        }
    }

    /** The first of some ports that nobody has, below 32768, where the system picks none by itself. */
    static int unused() {
        int first = Integer.getInteger("tests.first-port", 20_000);
        for (int port = first; port < first + 1_000; port += 10) {
            if (isUnused(port)) {
                return port;
            }
        }
        throw new AssertionError("no ports");
    }

    private static boolean isUnused(int first) {
        for (FreePorts ports : FreePorts.values()) {
            for (int port = first; port < first + 3; port++) {
                try {
                    ports.bind(new InetSocketAddress(port)).close();
                } catch (IOException inUse) {
                    return false;
                }
            }
        }
        return true;
    }
}
