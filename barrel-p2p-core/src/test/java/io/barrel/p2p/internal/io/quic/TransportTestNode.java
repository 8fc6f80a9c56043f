package io.barrel.p2p.internal.io.quic;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.transport.PathConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.node.PatientNodes;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A transport with a scripted authenticator and a listener that remembers everything. */
final class TransportTestNode implements TransportListener, AutoCloseable {

    private static final TestCertificate CERTIFICATES = TestCertificate.fresh();

    final ScriptedAuthenticator authenticator;
    final QuicTransport transport;

    final List<Link> links = new CopyOnWriteArrayList<>();
    final List<DialFailure> dialFailures = new CopyOnWriteArrayList<>();
    final List<LinkEnd> ends = new CopyOnWriteArrayList<>();
    final List<Received> frames = new CopyOnWriteArrayList<>();

    final List<Integer> drained = new CopyOnWriteArrayList<>();

    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    /** What to do with a frame besides remembering it. */
    volatile Function<Received, Boolean> onFrame = received -> true;

    /** Takes the packets of links over other nodes. */
    volatile BiConsumer<Route, ByteBuffer> onRelay = (route, packet) -> {
        throw new AssertionError("this test dials over no other node");
    };

    volatile @Nullable Thread lastCaller;

    volatile long minIdleMillis;
    final AtomicInteger expiredTimeouts = new AtomicInteger();

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Received(Link link, int protocol, byte[] payload) {}

    private TransportTestNode(Builder builder) {
        authenticator = new ScriptedAuthenticator(NodeId.of(builder.name + "@test"));
        transport = QuicTransport.bind(
                new TransportConfig(
                        builder.bindAddress,
                        builder.port,
                        CERTIFICATES.key(),
                        CERTIFICATES.certificate(),
                        new LinkConfig(builder.idleTimeout, null, PatientNodes.LINK.channelIdleTimeout()),
                        builder.handshakeTimeout,
                        builder.maxPending,
                        builder.retryAbove,
                        PathConfig.DEFAULT,
                        builder.relay,
                        failures::add),
                builder.names);
        transport.open(authenticator, this);
    }

    static final class Builder {
        private final String name;
        private String bindAddress = "127.0.0.1";
        private int port;
        private HostResolver.NameService names = InetAddress::getAllByName;
        private Duration idleTimeout = PatientNodes.LINK.idleTimeout();
        private Duration handshakeTimeout = PatientNodes.TIMEOUT;
        private int maxPending = 256;
        private int retryAbove = 64;
        private @Nullable DatagramRelay relay;

        Builder(String name) {
            this.name = name;
        }

        Builder bindAddress(String address) {
            bindAddress = address;
            return this;
        }

        Builder names(HostResolver.NameService resolver) {
            names = resolver;
            return this;
        }

        Builder port(int number) {
            port = number;
            return this;
        }

        Builder idleTimeout(Duration timeout) {
            idleTimeout = timeout;
            return this;
        }

        Builder handshakeTimeout(Duration timeout) {
            handshakeTimeout = timeout;
            return this;
        }

        Builder pending(int max, int retry) {
            maxPending = max;
            retryAbove = retry;
            return this;
        }

        Builder relay(DatagramRelay over) {
            relay = over;
            return this;
        }

        TransportTestNode start() {
            return new TransportTestNode(this);
        }
    }

    static Builder named(String name) {
        return new Builder(name);
    }

    static TransportTestNode start(String name) {
        return named(name).start();
    }

    /** For a test that waits for the loss of a watched link. */
    static TransportTestNode startImpatient(String name) {
        return named(name).idleTimeout(Duration.ofMillis(800)).start();
    }

    PeerAddress address() {
        return transport.boundAddress();
    }

    /** Runs on the loop and waits for the result. */
    <T> T onLoop(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        transport.loop().execute(() -> {
            try {
                result.complete(task.get());
            } catch (RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
        });
        return result.orTimeout(AWAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    void run(Runnable task) {
        onLoop(() -> {
            task.run();
            return true;
        });
    }

    DialRequest dial(PeerAddress to) {
        return dial(to, false, AWAIT_TIMEOUT.toMillis());
    }

    DialRequest dial(PeerAddress to, boolean racing, long timeoutMillis) {
        DialRequest request = new DialRequest(to, null, 0, racing, timeoutMillis);
        run(() -> transport.dial(request));
        return request;
    }

    /** Dials and waits until both ends have the link; returns ours. */
    Link link(TransportTestNode peer) {
        return link(peer, peer.address());
    }

    Link link(TransportTestNode peer, PeerAddress via) {
        int ours = links.size();
        int theirs = peer.links.size();
        dial(via);
        await().atMost(AWAIT_TIMEOUT).until(() -> links.size() > ours && peer.links.size() > theirs);
        return links.get(ours);
    }

    Link lastLink() {
        return links.get(links.size() - 1);
    }

    void send(Link link, int protocol, byte[] payload) {
        run(() -> link.send(new Frame(protocol, ByteBuffer.wrap(payload))));
    }

    List<byte[]> payloads() {
        List<byte[]> payloads = new ArrayList<>();
        frames.forEach(frame -> payloads.add(frame.payload()));
        return payloads;
    }

    @Override
    public void linkUp(Link link, @Nullable DialRequest dial) {
        lastCaller = Thread.currentThread();
        links.add(link);
    }

    @Override
    public void dialFailed(DialRequest dial, DialFailure failure) {
        dialFailures.add(failure);
    }

    @Override
    public void frame(Link link, Frame frame) {
        byte[] payload = new byte[frame.payload().remaining()];
        frame.payload().get(payload);
        Received received = new Received(link, frame.protocol(), payload);
        if (onFrame.apply(received)) {
            frames.add(received);
        }
    }

    @Override
    public void drained(Link link, int lane) {
        drained.add(lane);
    }

    @Override
    public void relay(Route route, ByteBuffer packet) {
        onRelay.accept(route, packet);
    }

    @Override
    public long minIdleMillis() {
        expiredTimeouts.incrementAndGet();
        return minIdleMillis;
    }

    @Override
    public void linkDown(Link link, LinkEnd end) {
        ends.add(end);
    }

    @Override
    public void close() {
        transport.close(CloseReason.SHUTDOWN, 500);
        assertThat(failures).as("errors that would have stopped the node").isEmpty();
    }
}
