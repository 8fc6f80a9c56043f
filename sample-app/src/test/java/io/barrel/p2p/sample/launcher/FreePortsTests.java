package io.barrel.p2p.sample.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.HostFeature;
import io.barrel.testsupport.Ports;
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
        int first = Ports.reserve();
        try (Closeable everywhere = ports.bind(new InetSocketAddress(first));
                Closeable locally = ports.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), first + 1))) {
            assertThat(ports.claim(directory, null, first)).isEqualTo(first + 2);
            assertThat(everywhere).isNotSameAs(locally);
        }
    }

    @ParameterizedTest
    @EnumSource
    void portIsNotGivenAgainThoughNobodyListensThereYet(FreePorts ports) {
        int first = Ports.reserve();

        assertThat(ports.claim(directory, null, first)).isEqualTo(first);
        assertThat(ports.claim(directory, null, first)).isEqualTo(first + 1);
    }

    @Test
    void portThatIsFreeAgainIsGivenAgain() throws IOException {
        int first = Ports.reserve();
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
        int first = Ports.reserve();
        try (Closeable taken = ports.bind(new InetSocketAddress("127.0.0.2", first))) {
            assertThat(ports.claim(directory, "127.0.0.1", first)).isEqualTo(first);
            assertThat(taken).isNotNull();
        }
    }
}
