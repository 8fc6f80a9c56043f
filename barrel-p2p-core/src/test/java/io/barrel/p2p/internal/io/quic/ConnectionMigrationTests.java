package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.path.MigrationException;
import io.barrel.p2p.path.MigrationException.Reason;
import io.barrel.p2p.wire.PeerAddress;
import io.netty.channel.Channel;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A link goes on from another port of the node that dialled it. */
class ConnectionMigrationTests {

    /** No new port is given up because the machine is busy: that takes half of this. */
    private static final Duration IDLE = Duration.ofSeconds(25);

    private static final int FRAMES = 100;
    private static final int BYTES = 5_000;

    @AutoClose
    private final TransportTestNode a =
            TransportTestNode.named("a").idleTimeout(IDLE).start();

    @AutoClose
    private final TransportTestNode b =
            TransportTestNode.named("b").idleTimeout(IDLE).start();

    /** Why a link did not move; empty if it did. */
    private static final class Outcome implements Consumer<@Nullable MigrationException> {

        private final CompletableFuture<Optional<Reason>> reason = new CompletableFuture<>();

        @Override
        public void accept(@Nullable MigrationException failure) {
            assertThat(reason.complete(Optional.ofNullable(failure).map(MigrationException::reason)))
                    .isTrue();
        }

        Optional<Reason> await() {
            assertThat(reason).succeedsWithin(AWAIT_TIMEOUT);
            return reason.join();
        }
    }

    private static Optional<Reason> migrate(TransportTestNode node, Link link) {
        Outcome outcome = new Outcome();
        node.run(() -> link.migrate(AWAIT_TIMEOUT.toMillis(), outcome));
        return outcome.await();
    }

    private static int localPort(TransportTestNode node, Link link) {
        return node.onLoop(link::path).orElseThrow().localPort();
    }

    /** From which port a node receives its peer's packets. */
    private static int seenPort(TransportTestNode node, Link link) {
        return node.onLoop(link::path)
                .flatMap(path -> path.address().map(PeerAddress::port))
                .orElseThrow();
    }

    private void awaitSeen(Link link, Link theirs) {
        await().atMost(AWAIT_TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> seenPort(b, theirs) == localPort(a, link));
    }

    private static void sendMany(TransportTestNode node, Link link, int from) {
        node.run(() -> {
            for (int number = from; number < from + FRAMES; number++) {
                link.send(new Frame(
                        Protocols.MEMBERSHIP,
                        ByteBuffer.allocate(BYTES).putInt(number).rewind()));
            }
        });
    }

    private static void awaitInOrder(TransportTestNode node, int count) {
        await().atMost(AWAIT_TIMEOUT).until(() -> node.frames.size() >= count);
        assertThat(node.payloads())
                .extracting(payload -> ByteBuffer.wrap(payload).getInt())
                .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
    }

    @Test
    void framesOfBothEndsArriveInOrderWhileTheLinkMoves() {
        Link link = a.link(b);
        Link theirs = b.lastLink();
        int moves = 4;

        for (int move = 0; move < moves; move++) {
            int before = localPort(a, link);
            sendMany(a, link, move * FRAMES);
            sendMany(b, theirs, move * FRAMES);

            assertThat(migrate(a, link)).isEmpty();

            assertThat(localPort(a, link))
                    .isNotEqualTo(before)
                    .isNotEqualTo(a.address().port());
        }
        awaitInOrder(a, moves * FRAMES);
        awaitInOrder(b, moves * FRAMES);
        awaitSeen(link, theirs);
        assertThat(a.ends).isEmpty();
        assertThat(b.ends).isEmpty();
    }

    /** The other end sends there until it has been answered from the new port. */
    @Test
    void portThatALinkHasLeftStaysOpenForPacketsInFlight() {
        Link link = a.link(b);
        assertThat(migrate(a, link)).isEmpty();
        Channel left = a.onLoop(() -> socketOf(link));
        CompletableFuture<Boolean> open = new CompletableFuture<>();

        a.run(() -> link.migrate(AWAIT_TIMEOUT.toMillis(), failure -> open.complete(left.isOpen())));

        assertThat(open).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(true);
    }

    private static Channel socketOf(Link link) {
        QuicConnection connection = ((QuicLink) link).connection();
        return connection.connections().sockets().socketFor(connection.remote());
    }

    @Test
    void nodeThatWasDialledHasTheOtherOneMove() {
        Link link = a.link(b);
        Link theirs = b.lastLink();

        assertThat(migrate(b, theirs)).isEmpty();

        assertThat(localPort(b, theirs)).isEqualTo(b.address().port());
        assertThat(seenPort(b, theirs))
                .isEqualTo(localPort(a, link))
                .isNotEqualTo(a.address().port());
    }

    private Outcome moveWhereNothingIsReceived(Link link, long timeoutMillis) {
        Outcome outcome = new Outcome();
        a.run(() -> {
            link.migrate(timeoutMillis, outcome);
            socketOf(link).config().setAutoRead(false);
        });
        return outcome;
    }

    /** The peer does receive this node's packets there. */
    @Test
    void linkFallsBackIfNothingIsReceivedAtTheNewPort() {
        Link link = a.link(b);
        Link theirs = b.lastLink();

        assertThat(moveWhereNothingIsReceived(link, 300).await()).contains(Reason.TIMEOUT);

        assertThat(localPort(a, link)).isEqualTo(a.address().port());
        sendMany(a, link, 0);
        sendMany(b, theirs, 0);
        awaitInOrder(a, FRAMES);
        awaitInOrder(b, FRAMES);
        awaitSeen(link, theirs);
    }

    @Test
    void framesArriveWhileNothingIsReceivedAtTheNewPort() {
        Link link = a.link(b);
        Link theirs = b.lastLink();
        moveWhereNothingIsReceived(link, AWAIT_TIMEOUT.toMillis());
        sendMany(a, link, 0);
        sendMany(b, theirs, 0);

        awaitInOrder(a, FRAMES);
        awaitInOrder(b, FRAMES);

        assertThat(paths(b, theirs)).isEqualTo(1);
    }

    /** How many paths the codec knows; it repeats late what is lost on one that is not in use. */
    private static long paths(TransportTestNode node, Link link) {
        return node.onLoop(() ->
                ((QuicLink) link).connection().channel().collectStats().getNow().pathsCount());
    }

    @Test
    void firstPacketsFromTheNewPortMayBeLost() {
        AtomicInteger toLose = new AtomicInteger();
        try (UdpRelay relay = new UdpRelay(
                b.address(),
                (toServer, number, datagram) -> toServer && toLose.getAndUpdate(left -> Math.max(0, left - 1)) > 0)) {
            Link link = a.link(b, relay.address());
            toLose.set(2);

            assertThat(migrate(a, link)).isEmpty();

            assertThat(toLose).hasValue(0);
        }
    }

    @Test
    void linkMovesOnceAtATime() {
        Link link = a.link(b);
        Outcome first = new Outcome();
        Outcome second = new Outcome();
        a.run(() -> {
            link.migrate(AWAIT_TIMEOUT.toMillis(), first);
            link.migrate(AWAIT_TIMEOUT.toMillis(), second);
        });

        assertThat(second.await()).contains(Reason.REFUSED);
        assertThat(first.await()).isEmpty();
    }

    @Test
    void migrationsOfALinkAreBounded() {
        Link link = a.link(b);
        Link theirs = b.lastLink();
        for (int move = 0; move < ConnectionMigration.MAX_MIGRATIONS; move++) {
            assertThat(migrate(a, link)).isEmpty();
            awaitSeen(link, theirs);
        }

        assertThat(migrate(a, link)).contains(Reason.REFUSED);

        sendMany(a, link, 0);
        awaitInOrder(b, FRAMES);
    }

    @Test
    @Tag("long")
    void portsThatALinkHasLeftAreFree() {
        Link link = a.link(b);
        assertThat(migrate(a, link)).isEmpty();
        int first = localPort(a, link);
        assertThat(migrate(a, link)).isEmpty();
        int second = localPort(a, link);
        await().atMost(AWAIT_TIMEOUT).until(() -> isFree(first));
        assertThat(isFree(second)).isFalse();

        a.run(() -> link.close(CloseReason.SHUTDOWN));

        await().atMost(AWAIT_TIMEOUT).until(() -> isFree(second));
        assertThat(migrate(a, link)).contains(Reason.NOT_LINKED);
    }

    private static boolean isFree(int port) {
        try (DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (SocketException e) {
            return false;
        }
    }
}
