package io.barrel.p2p.test.udp;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of a proxy: reads datagrams, applies the faults, and sends datagrams when their time has come. */
final class ProxyLoop implements Runnable {

    private static final int MAX_FLOWS = 1_024;
    private static final int MAX_DATAGRAM = 65_535;
    private static final int MAX_READS_PER_SELECT = 64;
    private static final long HELD_NANOS = Duration.ofMillis(20).toNanos();

    private static final Logger log = LoggerFactory.getLogger(ProxyLoop.class);

    private final Selector selector;
    private final DatagramChannel front;
    private final InetAddress local;
    private final BiFunction<InetSocketAddress, Direction, UdpFaults> faults;
    private final Supplier<@Nullable InetSocketAddress> target;
    private final SplittableRandom random;

    private final DirectionCounters targetCounters = new DirectionCounters();
    private final DirectionCounters clientCounters = new DirectionCounters();
    private final Map<InetSocketAddress, Flow> flows = new LinkedHashMap<>(16, 0.75f, true);
    private final DatagramDelayQueue delayQueue = new DatagramDelayQueue();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(MAX_DATAGRAM);
    private final Queue<CompletableFuture<@Nullable Void>> rebinds = new ConcurrentLinkedQueue<>();
    private volatile boolean closed;

    ProxyLoop(
            DatagramChannel front,
            InetAddress local,
            BiFunction<InetSocketAddress, Direction, UdpFaults> faults,
            Supplier<@Nullable InetSocketAddress> target,
            long seed)
            throws IOException {
        this.front = front;
        this.local = local;
        this.faults = faults;
        this.target = target;
        this.random = new SplittableRandom(seed);
        this.selector = Selector.open();
        front.register(selector, SelectionKey.OP_READ);
    }

    ProxyCounts counts(Direction direction) {
        return counters(direction).counts();
    }

    private DirectionCounters counters(Direction direction) {
        return direction == Direction.TO_TARGET ? targetCounters : clientCounters;
    }

    void rebind(CompletableFuture<@Nullable Void> done) {
        rebinds.add(done);
        if (closed) {
            failRebinds();
        }
        selector.wakeup();
    }

    void close() {
        closed = true;
        selector.wakeup();
    }

    @Override
    public void run() {
        try (selector;
                front) {
            while (!closed) {
                selector.select(delayQueue.waitMillis(System.nanoTime()));
                rebindFlows();
                read();
                send();
            }
            for (Flow flow : flows.values()) {
                flow.close();
            }
        } catch (IOException e) {
            log.atError().setCause(e).log("The UDP fault proxy ended");
        } finally {
            closed = true;
            failRebinds();
        }
    }

    private void failRebinds() {
        for (var done = rebinds.poll(); done != null; done = rebinds.poll()) {
            done.completeExceptionally(new IllegalStateException("the proxy is closed"));
        }
    }

    private void rebindFlows() {
        for (var done = rebinds.poll(); done != null; done = rebinds.poll()) {
            try {
                for (Flow flow : flows.values()) {
                    flow.rebind();
                }
                done.complete(null);
            } catch (IOException e) {
                done.completeExceptionally(new UncheckedIOException("No other port for a client", e));
            }
        }
    }

    private void read() throws IOException {
        for (Iterator<SelectionKey> keys = selector.selectedKeys().iterator(); keys.hasNext(); ) {
            SelectionKey key = keys.next();
            keys.remove();
            if (key.isValid() && key.isReadable()) {
                read((DatagramChannel) key.channel(), (Flow) key.attachment());
            }
        }
    }

    /** Reads some datagrams: of any client if the flow is null, otherwise of the target. */
    private void read(DatagramChannel channel, @Nullable Flow flow) throws IOException {
        for (int i = 0; i < MAX_READS_PER_SELECT && channel.isOpen(); i++) {
            buffer.clear();
            InetSocketAddress from = (InetSocketAddress) channel.receive(buffer);
            if (from == null) {
                return;
            }
            buffer.flip();
            if (flow == null) {
                receive(flow(from), Direction.TO_TARGET);
            } else if (from.equals(target.get())) {
                receive(flow, Direction.TO_CLIENT);
            } else {
                counters(Direction.TO_CLIENT).dropped.increment();
            }
        }
    }

    private Flow flow(InetSocketAddress client) throws IOException {
        Flow known = flows.get(client);
        if (known != null) {
            return known;
        }
        if (flows.size() >= MAX_FLOWS) {
            Iterator<Flow> eldest = flows.values().iterator();
            eldest.next().close();
            eldest.remove();
        }
        Flow flow = new Flow(client, local, selector);
        flows.put(client, flow);
        return flow;
    }

    private void receive(Flow flow, Direction direction) {
        DirectionCounters counters = counters(direction);
        counters.received.increment();
        UdpFaults applied = faults.apply(flow.client(), direction);
        if (applied.blocked()) {
            counters.blocked.increment();
        } else if (buffer.remaining() > applied.largest() || hits(applied.loss())) {
            counters.lost.increment();
        } else {
            Datagram datagram = new Datagram(flow, direction, copy());
            enqueue(datagram, applied);
            if (hits(applied.duplicate())) {
                counters.duplicated.increment();
                enqueue(datagram.copy(), applied);
            }
        }
    }

    private ByteBuffer copy() {
        return ByteBuffer.allocate(buffer.remaining()).put(buffer).flip();
    }

    private void enqueue(Datagram datagram, UdpFaults applied) {
        Flow flow = datagram.flow();
        DirectionCounters counters = counters(datagram.direction());
        long due = System.nanoTime() + applied.delay().toNanos() + jitter(applied.jitter());
        if (hits(applied.reorder()) && flow.hold(datagram)) {
            counters.reordered.increment();
            if (!delayQueue.add(datagram, due + HELD_NANOS)) {
                flow.onSent(datagram);
                counters.dropped.increment();
            }
            return;
        }
        if (!delayQueue.add(datagram, due)) {
            counters.dropped.increment();
        }
        Datagram held = flow.release(datagram.direction());
        if (held != null) {
            delayQueue.move(held, due);
        }
    }

    private boolean hits(double share) {
        return share > 0 && random.nextDouble() < share;
    }

    private long jitter(Duration bound) {
        return bound.isZero() ? 0 : random.nextLong(bound.toNanos());
    }

    private void send() {
        long now = System.nanoTime();
        for (Datagram next = delayQueue.poll(now); next != null; next = delayQueue.poll(now)) {
            next.flow().onSent(next);
            DirectionCounters counters = counters(next.direction());
            if (send(next)) {
                counters.forwarded.increment();
            } else {
                counters.dropped.increment();
            }
        }
    }

    private boolean send(Datagram datagram) {
        boolean toTarget = datagram.direction() == Direction.TO_TARGET;
        DatagramChannel channel = toTarget ? datagram.flow().channel() : front;
        InetSocketAddress to = toTarget ? target.get() : datagram.flow().client();
        try {
            return to != null && channel.isOpen() && channel.send(datagram.payload(), to) == datagram.size();
        } catch (IOException e) {
            log.atDebug().setCause(e).addKeyValue("to", to).log("A datagram could not be sent");
            return false;
        }
    }
}
