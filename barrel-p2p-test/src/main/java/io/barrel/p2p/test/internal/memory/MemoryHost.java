package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.runtime.engine.BoundTransport;
import io.barrel.p2p.test.internal.TestHost;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The machine on which a node runs. It provides the runtime of the node, and stays the same when the node is restarted.
 */
public final class MemoryHost implements TestHost {

    private final MemoryNetwork network;
    private final PeerAddress address;
    private final SplittableRandom random;
    private final Clock clock;
    private SimulatedProcess process;
    private final MemoryStore store;
    private final Map<String, MemoryExecutor> diskThreads = new TreeMap<>();
    private @Nullable Processor processor;
    private Duration clockAhead = Duration.ZERO;

    MemoryHost(MemoryNetwork network, PeerAddress address, MemoryStore store, SplittableRandom random) {
        this.network = network;
        this.address = address;
        this.store = store;
        this.random = random;
        this.process = new SimulatedProcess(network.time());
        Clock shared = network.time().clock();
        InstantSource skewed = () -> shared.instant().plus(clockAhead);
        this.clock = skewed.withZone(shared.getZone());
    }

    /** Sets the wall clock of this host that far ahead of the time of the network. */
    public void clockAhead(Duration ahead) {
        clockAhead = ahead;
    }

    /** Lets computing take time, which is free otherwise. To be called before the node starts. */
    public void setProcessor(Processor processor) {
        this.processor = processor;
        process.setProcessor(processor);
    }

    @Override
    public PeerAddress address() {
        return address;
    }

    @Override
    public void configure(BarrelP2pConfig.Builder node) {
        node.bindAddress(address.host())
                .listenPort(address.port())
                .advertiseHost(address.host())
                .advertisePort(address.port());
    }

    /** Pauses every thread of the node where it is; what arrives for the node waits. */
    @Override
    public void pause() {
        process.pause();
    }

    @Override
    public void resume() {
        process.resume();
    }

    /** Crashes the node without notifying the others. Its object must still be stopped, which is silent then. */
    @Override
    public void crash() {
        process.kill();
        network.unbind(address);
    }

    @Override
    public void revive() {
        process = new SimulatedProcess(network.time());
        process.setProcessor(processor);
    }

    @Override
    public BoundTransport bind(TransportConfig config) {
        MemoryTransport transport = new MemoryTransport(network, this, process, config);
        network.bind(address, transport);
        return new BoundTransport(transport, transport::open);
    }

    @Override
    public ExecutorService executor(String name, int threads, int capacity, @Nullable ThreadFactory factory) {
        // A callback may wait for a future that another task of its executor completes.
        MemoryExecutor executor = new MemoryExecutor(process, capacity, !name.endsWith("-replies"));
        if (name.endsWith("-store") || name.endsWith("-disk")) {
            diskThreads.put(name, executor);
        }
        return executor;
    }

    /** While the disk hangs, the running node completes no write to its store or its files. A restart ends that. */
    public void setDiskHanging(boolean hanging) {
        diskThreads.values().forEach(thread -> thread.setBlocked(hanging));
    }

    /** The host's one store, which survives restarts; the directory is ignored. */
    @Override
    public MemoryStore store(Path dataDirectory) {
        return store;
    }

    @Override
    public boolean isForTests() {
        return true;
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public long monotonicMillis() {
        return network.time().wall();
    }

    @Override
    public RandomGenerator random() {
        return random.split();
    }

    @Override
    public SecureRandom secureRandom() {
        return new SeededSecureRandom(random.split());
    }

    @Override
    public void await(CompletableFuture<?> future, Duration atMost)
            throws InterruptedException, ExecutionException, TimeoutException {
        network.time().advanceUntil(future::isDone, atMost);
        future.get(0, TimeUnit.MILLISECONDS);
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
