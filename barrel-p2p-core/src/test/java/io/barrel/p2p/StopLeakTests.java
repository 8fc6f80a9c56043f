package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.error.NodeStartException;
import io.netty.util.internal.InternalThreadLocalMap;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A servlet container looks for threads and thread-local values as soon as an application has stopped;
 * {@code src/it/pre-release/war} has a real one.
 */
class StopLeakTests {

    @TempDir
    Path base;

    @Test
    void nodesThatWereUsedLeaveNothing() throws Exception {
        assertLeavesNothing(() -> {
            try (LocalNode first = new LocalNode(base, "first", UnaryOperator.identity()).start();
                    LocalNode second =
                            new LocalNode(base, "second", builder -> builder.contactNodes(List.of(first.contact())))) {
                first.p2p.messaging().handle("echo", message -> CompletableFuture.completedFuture(message.payload()));
                second.start();
                await().atMost(AWAIT_TIMEOUT)
                        .pollInSameThread()
                        .untilAsserted(() -> assertThat(second.p2p
                                        .messaging()
                                        .request(first.name, "echo", ByteBuffer.allocate(1), AWAIT_TIMEOUT))
                                .succeedsWithin(AWAIT_TIMEOUT));
                second.p2p.keyRotation().rotateCertificate();
            }
        });
    }

    @Test
    void callThatWaitsForTheClusterFailsAndLeavesNothing() throws Exception {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            List<String> contacts = List.of("127.0.0.1:" + silent.getLocalPort());
            assertLeavesNothing(() -> {
                CompletionStage<Void> call;
                try (LocalNode node = new LocalNode(base, "early", builder -> builder.contactNodes(contacts)).start()) {
                    call = node.p2p.services().cast("unknown", ByteBuffer.allocate(1));
                }
                assertThat(call).isCompletedExceptionally();
            });
        }
    }

    @Test
    void failedStartLeavesNothing() throws Exception {
        try (DatagramSocket taken = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            LocalNode node = new LocalNode(base, "fails", builder -> builder.listenPort(taken.getLocalPort()));
            assertLeavesNothing(
                    () -> assertThatExceptionOfType(NodeStartException.class).isThrownBy(node::start));
        }
    }

    /** Runs the application on a new thread, in a group that all threads which it starts inherit. */
    private static void assertLeavesNothing(Runnable application) throws Exception {
        ThreadGroup group = new ThreadGroup("application");
        FutureTask<Boolean> run = new FutureTask<>(
                () -> {
                    application.run();
                    Thread[] alive = new Thread[1_000];
                    int count = group.enumerate(alive);
                    SoftAssertions.assertSoftly(softly -> {
                        softly.assertThat(Arrays.copyOf(alive, count)).containsExactly(Thread.currentThread());
                        softly.assertThat(InternalThreadLocalMap.getIfSet()).isNull();
                    });
                },
                true);
        new Thread(group, run, "container").start();
        run.get();
    }
}
