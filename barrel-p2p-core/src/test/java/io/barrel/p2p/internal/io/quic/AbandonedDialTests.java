package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.wire.AuthFailure;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class AbandonedDialTests {

    private static final int DIALS = 800;
    private static final int LONGEST_BOUND = 4;
    private static final Duration HANDSHAKE = Duration.ofSeconds(10);
    private static final int BUSY_THREADS = 4 * Runtime.getRuntime().availableProcessors();

    /**
     * The wrong moment is when the QUIC handshake ends, of which a starved machine has many: the codec may then send
     * forever, or send a goodbye that the peer cannot read. The peer would wait for a message until its timeout, and
     * report a failed authentication.
     */
    @Test
    @Tag("extended")
    void dialAbandonedInTheMidstOfTheQuicHandshakeLeavesTheLoopAliveAndThePeerInformed() {
        AtomicBoolean busy = new AtomicBoolean(true);
        starve(busy);
        Random random = new Random(1);
        TransportTestNode server =
                TransportTestNode.named("server").handshakeTimeout(HANDSHAKE).start();
        TransportTestNode client =
                TransportTestNode.start("client"); // closed only if it responds: a loop that hangs cannot be closed
        try {
            for (int dial = 0; dial < DIALS; dial++) {
                long bound = 1L + random.nextInt(LONGEST_BOUND);
                client.dial(server.address(), false, bound);
                CompletableFuture<Boolean> after = new CompletableFuture<>();
                client.run(() -> client.transport.loop().schedule(() -> after.complete(true), bound + 1));
                assertThat(after).succeedsWithin(AWAIT_TIMEOUT);
            }
        } finally {
            busy.set(false);
        }

        assertThat(client.dialFailures).isNotEmpty();
        await().atMost(AWAIT_TIMEOUT).until(() -> server.transport.statistics().pendingHandshakes() == 0);
        assertThat(server.authenticator.reports)
                .extracting(HandshakeReport::failure)
                .doesNotContain(AuthFailure.HANDSHAKE_TIMEOUT);
        client.close();
        server.close();
    }

    private static void starve(AtomicBoolean busy) {
        for (int i = 0; i < BUSY_THREADS; i++) {
            Thread thread = new Thread(
                    () -> {
                        while (busy.get()) {
                            Thread.onSpinWait();
                        }
                    },
                    "busy");
            thread.setDaemon(true);
            thread.start();
        }
    }
}
