package io.barrel.p2p;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Route;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.LinkEnd;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.link.TransportListener;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.internal.runtime.engine.NodeRuntime;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The runtime of an authenticated member over whose links a test can send arbitrary frames. */
public final class ByzantineRuntime implements NodeRuntime {

    private final NodeRuntime honest = new QuicRuntime();
    private final UnaryOperator<Authenticator> claims;

    /** Two to the same peer for a moment, if both nodes have dialled. Either of them may stay. */
    private final Set<Link> links = ConcurrentHashMap.newKeySet();

    private final Map<String, ExecutorService> executors = new ConcurrentHashMap<>();

    private volatile @Nullable Loop loop;

    /** What the node gets when it is created keeps this clock; each start requests it again. */
    public volatile Clock clock = honest.clock();

    public ByzantineRuntime() {
        this(UnaryOperator.identity());
    }

    /** A runtime in which {@code claims} also falsifies what the node claims about itself. */
    ByzantineRuntime(UnaryOperator<Authenticator> claims) {
        this.claims = claims;
    }

    boolean isLinked(NodeId peer) {
        return link(peer).isPresent();
    }

    private Optional<Link> link(NodeId peer) {
        return links.stream().filter(link -> link.peer().equals(peer)).findAny();
    }

    /** Sends a frame to a peer to which there is a link. */
    void send(NodeId peer, Frame frame) {
        Link link = link(peer).orElseThrow(() -> new IllegalStateException("no link to " + peer));
        onLoop(() -> link.send(frame));
    }

    /** Runs a task on the loop of the node, which has started. */
    public void onLoop(Runnable task) {
        Loop current = loop;
        if (current == null) {
            throw new IllegalStateException("the node has not started");
        }
        current.execute(task);
    }

    /** Runs a task on the loop, or on the threads with a purpose such as {@code handlers}. */
    public void on(String purpose, Runnable task) {
        Executor executor = executors.get(purpose);
        (executor == null ? (Executor) this::onLoop : executor).execute(task);
    }

    @Override
    public BoundTransport bind(TransportConfig config) {
        BoundTransport bound = honest.bind(config);
        loop = bound.transport().loop();
        return new BoundTransport(
                bound.transport(),
                (authenticator, listener) -> bound.opener().open(claims.apply(authenticator), new Watched(listener)));
    }

    @Override
    public ExecutorService executor(String name, int threads, int capacity, @Nullable ThreadFactory factory) {
        ExecutorService executor = honest.executor(name, threads, capacity, factory);
        executors.put(name.substring(name.lastIndexOf('-') + 1), executor);
        return executor;
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public RandomGenerator random() {
        return honest.random();
    }

    @Override
    public SecureRandom secureRandom() {
        return honest.secureRandom();
    }

    @Override
    public void await(CompletableFuture<?> future, Duration atMost)
            throws InterruptedException, ExecutionException, TimeoutException {
        honest.await(future, atMost);
    }

    /** Remembers the links. */
    private final class Watched implements TransportListener {

        private final TransportListener node;

        Watched(TransportListener node) {
            this.node = node;
        }

        @Override
        public void linkUp(Link link, @Nullable DialRequest dial) {
            links.add(link);
            node.linkUp(link, dial);
        }

        @Override
        public void dialFailed(DialRequest dial, DialFailure failure) {
            node.dialFailed(dial, failure);
        }

        @Override
        public void frame(Link link, Frame frame) {
            node.frame(link, frame);
        }

        @Override
        public void drained(Link link, int lane) {
            node.drained(link, lane);
        }

        @Override
        public void relay(Route route, ByteBuffer packet) {
            node.relay(route, packet);
        }

        @Override
        public void linkDown(Link link, LinkEnd end) {
            links.remove(link);
            node.linkDown(link, end);
        }
    }
}
