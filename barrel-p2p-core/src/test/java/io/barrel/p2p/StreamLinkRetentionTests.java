package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.engine.ChannelGcConfig;
import io.barrel.p2p.stream.PeerStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links that are closed when nothing uses them. */
@Tag("long")
class StreamLinkRetentionTests extends LocalNodesTest {

    @Test
    void openStreamKeepsTheLinkOfAPeerThatIsNotActive() {
        start(
                5,
                builder -> builder.membership(LocalNode.withActive(1))
                        .channelGc(new ChannelGcConfig(Duration.ofMillis(100), Duration.ZERO)));
        LocalNode from = nodes.get(0);
        List<PeerStream> streams = new ArrayList<>();
        for (LocalNode to : nodes.subList(1, 5)) {
            to.p2p.streams().accept("kept", stream -> stream.input().transferTo(OutputStream.nullOutputStream()));
            streams.add(from.p2p
                    .streams()
                    .open(to.name, "kept")
                    .toCompletableFuture()
                    .join());
        }

        await().during(Duration.ofSeconds(1))
                .atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(from.p2p.connections()).hasSize(4));

        streams.forEach(stream -> stream.reset(0));
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(from.p2p.connections())
                        .allSatisfy(
                                connection -> assertThat(connection.active()).isTrue()));
    }
}
