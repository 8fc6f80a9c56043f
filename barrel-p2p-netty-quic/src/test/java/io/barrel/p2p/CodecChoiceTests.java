package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.quic.QuicTransportProvider;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On this class path are the maintained codec, and none of the incubator's jars. */
class CodecChoiceTests {

    @TempDir
    private Path data;

    @Test
    void thisModuleOnTheClassPathSwitchesTheCodec() {
        try (BarrelP2p node = BarrelP2p.create(config())) {
            node.start();

            assertThat(node.node().orElseThrow().quicCodec()).startsWith("netty-codec-quic 4.2.");
        }
    }

    @Test
    void nodeWithoutAnyCodecNamesTheDependencyToAdd() {
        try (BarrelP2p node = BarrelP2p.create(config(), new QuicRuntime(new QuicTransportProvider()))) {
            assertThatExceptionOfType(NodeStartException.class)
                    .isThrownBy(node::start)
                    .withMessageContaining("netty-incubator-codec-classes-quic is missing")
                    .satisfies(e -> assertThat(e.remedy()).contains("io.barrel.p2p:barrel-p2p-netty-quic"));
        }
    }

    private BarrelP2pConfig config() {
        return BarrelP2pConfig.builder().bindAddress("127.0.0.1").dataDir(data).build();
    }
}
