package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.stream.StreamHandler;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Streams while the network and the nodes fail. */
class StreamsInClusterTests {

    private static final byte[] CONTENT = new byte[150_000];

    static {
        new Random(7).nextBytes(CONTENT);
    }

    /** To the last node, which sends back what comes. */
    private static PeerStream open(InMemoryCluster cluster) {
        TestNode echo = cluster.node(cluster.nodes().size() - 1);
        echo.p2p()
                .streams()
                .accept(
                        "echo",
                        StreamHandler.asynchronous(stream -> stream.received().subscribe(stream.sender())));
        cluster.awaitConnected();
        return cluster.node(0)
                .p2p()
                .streams()
                .open(echo.name(), "echo")
                .toCompletableFuture()
                .join();
    }

    private static void assertEcho(PeerStream stream) throws IOException {
        stream.output().write(CONTENT);
        assertThat(stream.input().readNBytes(CONTENT.length)).isEqualTo(CONTENT);
    }

    @Test
    void streamContinuesWhenANodeIsBack() throws IOException {
        try (InMemoryCluster cluster = TestCluster.inMemory(3);
                PeerStream stream = open(cluster)) {
            assertEcho(stream);

            cluster.partition(cluster.node(2));
            stream.output().write(CONTENT);
            cluster.advance(Duration.ofSeconds(5));
            assertThat(stream.arrived()).isEqualTo(CONTENT.length);
            cluster.heal();

            assertThat(stream.input().readNBytes(CONTENT.length)).isEqualTo(CONTENT);
            assertEcho(stream);
            stream.output().close();
            assertThat(stream.input().read()).isEqualTo(-1);
        }
    }

    @Test
    void bytesThatHaveArrivedAreAvailableToOneRead() throws IOException {
        try (InMemoryCluster cluster = TestCluster.inMemory(2);
                PeerStream stream = open(cluster)) {
            InputStream in = stream.input();
            assertThat(in.available()).isZero();
            stream.output().write(CONTENT, 0, 100);
            cluster.advance(Duration.ofSeconds(1));
            assertThat(in.available()).isEqualTo(100);

            byte[] read = new byte[CONTENT.length];
            assertThat(in.read(read, 0, 1)).isOne();
            stream.output().write(CONTENT, 100, CONTENT.length - 100);
            cluster.advance(Duration.ofSeconds(1));

            assertThat(in.available()).isEqualTo(CONTENT.length - 1);
            assertThat(in.read(read, 1, in.available())).isEqualTo(CONTENT.length - 1);
            assertThat(read).isEqualTo(CONTENT);
            assertThat(in.available()).isZero();
        }
    }

    @Test
    void bytesThatAResetHasDiscardedAreNotAvailable() throws IOException {
        try (InMemoryCluster cluster = TestCluster.inMemory(2);
                PeerStream stream = open(cluster)) {
            stream.output().write(CONTENT);
            cluster.advance(Duration.ofSeconds(1));
            assertThat(stream.input().available()).isEqualTo(CONTENT.length);

            stream.reset(1);
            cluster.advance(Duration.ofSeconds(1));

            assertThat(stream.input().available()).isZero();
        }
    }

    @Test
    void lostPacketsAreNoticedByNobody() throws IOException {
        try (InMemoryCluster cluster = TestCluster.inMemory(2);
                PeerStream stream = open(cluster)) {
            cluster.loss(0.2);

            assertEcho(stream);
            stream.output().close();
            assertThat(stream.input().read()).isEqualTo(-1);
        }
    }

    @Test
    void crashOfTheOtherNodeEndsTheStream() throws IOException {
        try (InMemoryCluster cluster = TestCluster.inMemory(2);
                PeerStream stream = open(cluster)) {
            assertEcho(stream);
            cluster.advance(Duration.ofSeconds(2));

            cluster.crash(cluster.node(1));
            StreamException failure = catchThrowableOfType(
                    StreamException.class, () -> stream.input().read());

            assertThat(failure.failure()).isEqualTo(StreamFailure.LOST);
            assertThat(failure.confirmedBytes()).isEqualTo(CONTENT.length);
            assertThat(cluster.now()).isLessThan(Duration.ofMinutes(1));
        }
    }

    @Test
    void restartOfTheOtherNodeEndsTheStream() throws IOException {
        try (InMemoryCluster cluster = TestCluster.inMemory(2);
                PeerStream stream = open(cluster)) {
            assertEcho(stream);

            cluster.restart(cluster.node(1));
            StreamException failure = catchThrowableOfType(
                    StreamException.class, () -> stream.input().read());

            assertThat(failure.failure()).isIn(StreamFailure.LOST, StreamFailure.STOPPED);
        }
    }
}
