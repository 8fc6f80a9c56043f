package io.barrel.p2p.test.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultsCodecTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({"n1@faults, n2@faults", "n2@faults, n1@faults"})
    void eitherCodecDialsTheOther(String dialling, String accepting) {
        byte[] payload = new byte[200_000];
        new Random(1).nextBytes(payload);
        try (BarrelP2p client = start(dialling);
                BarrelP2p server = start(accepting)) {
            assertThat(Stream.of(client, server)
                            .map(node -> node.node().orElseThrow().quicCodec()))
                    .satisfiesExactlyInAnyOrder(
                            codec -> assertThat(codec).startsWith("netty-incubator-codec-quic 0."),
                            codec -> assertThat(codec).startsWith("netty-codec-quic 4."));
            server.messaging().handle("echo", MessageHandler.replying(message -> message.payload()));

            assertThat(client.membership()
                            .join(server.node().orElseThrow().self().address().toString()))
                    .succeedsWithin(TIMEOUT);

            assertThat(client.messaging().request(NodeId.of(accepting), "echo", ByteBuffer.wrap(payload), TIMEOUT))
                    .succeedsWithin(TIMEOUT)
                    .isEqualTo(ByteBuffer.wrap(payload));
        }
    }

    private BarrelP2p start(String name) {
        BarrelP2p node = FaultsCodec.MIXED.create(BarrelP2pConfig.builder()
                .nodeName(NodeId.of(name))
                .bindAddress("127.0.0.1")
                .dataDir(data.resolve(name))
                .build());
        node.start();
        return node;
    }
}
