package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.MemoryConfig;
import io.barrel.p2p.engine.ProblemConfig;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.PartConfigs;
import io.barrel.p2p.internal.base.memory.NodeMemory;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.client.gossip.Subscribers;
import io.barrel.p2p.internal.io.keys.AuthStatistics;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.store.StoreStatus;
import io.barrel.p2p.wire.PeerAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * What all runs of a node share: configuration, the application's listeners and handlers, and counters. Any thread may
 * use it: its fields are final, and each of their objects guards its own state.
 */
public final class SharedState {

    /** The configuration. */
    public final BarrelP2pConfig config;

    /** Network, threads, time and randomness. */
    public final NodeRuntime runtime;

    /** The listeners to events. */
    public final List<Consumer<? super NodeEvent>> listeners = new CopyOnWriteArrayList<>();

    /** The listeners to changes of the advertised address. */
    public final List<Consumer<? super PeerAddress>> addressListeners = new CopyOnWriteArrayList<>();

    /** The handlers of messages. */
    public final HandlerRegistry handlers = new HandlerRegistry();

    /** The subscribers to broadcasts. */
    public final Subscribers subscribers;

    /** The memory budgets. */
    public final NodeMemory memory;

    /** The size of the heap of which the budgets are shares. */
    public final long heapBytes;

    /** What is wrong with the node. Components of one run use {@link NodeContext#problems}. */
    public final Problems problems;

    /** Failed calls and dropped messages. */
    public final FailureReporter failures;

    /** The counters of the node. */
    public final NodeStatistics statistics = new NodeStatistics();

    /** The counters of authentication. */
    public final AuthStatistics authStatistics = new AuthStatistics();

    /** The state of the store. */
    public final StoreStatus storeStatus = new StoreStatus();

    /** Whether the application uses maps, reminders or jobs. */
    public final AtomicReference<DataUse> dataUse = new AtomicReference<>(DataUse.UNKNOWN);

    /** Creates the state of a node that has not started yet. */
    public SharedState(BarrelP2pConfig config, NodeRuntime runtime) {
        this.config = config;
        this.runtime = runtime;
        this.problems = new Problems(
                runtime::monotonicMillis,
                options(ProblemConfig.class).map(ProblemConfig::acknowledged).orElse(List.of()));
        this.failures = new FailureReporter(problems);
        MemoryConfig shares = MemoryConfig.of(config.parts());
        this.heapBytes = PartConfigs.find(config.parts(), HeapSize.class)
                .map(HeapSize::bytes)
                .orElseGet(Runtime.getRuntime()::maxMemory);
        this.memory = NodeMemory.ofHeap(heapBytes, shares.heapPercent(), shares.dataPercent());
        this.subscribers = new Subscribers(
                config.gossip(),
                statistics.gossipDropped(),
                runtime.clock()::millis,
                memory.listenerQueues(),
                failures);
    }

    /** The configured options of that type; empty if the defaults apply. */
    public <C extends PartConfig> Optional<C> options(Class<C> type) {
        return PartConfigs.find(config.parts(), type);
    }
}
