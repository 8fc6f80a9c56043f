package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.concurrent.ContextClassLoaders;
import io.barrel.p2p.spring.boot.internal.lifecycle.ReadinessGate;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Starts the node before the task executors and the web server, and stops it after them, so that work which they finish
 * during the shutdown can still call the cluster, and the hand-over of maps and reminders includes its writes.
 */
final class P2pEngineLifecycle implements SmartLifecycle {

    static final int PHASE = ExecutorConfigurationSupport.DEFAULT_PHASE - 1024;

    /** How long a node may take to close its links and files after the hand-over. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** The longest hand-over that a node accepts. */
    private static final Duration MAX_HAND_OVER = Duration.ofDays(1);

    private final BarrelP2p node;
    private final @Nullable ClassLoader loader;
    private final Duration handOverTimeout;
    private final ObjectProvider<P2pLeaveLifecycle> leave;
    private final ObjectProvider<ReadinessGate> gate;

    /** Creates the lifecycle of a node whose threads get that loader, and which stops within a phase of that length. */
    P2pEngineLifecycle(
            BarrelP2p node,
            @Nullable ClassLoader loader,
            Duration phase,
            ObjectProvider<P2pLeaveLifecycle> leave,
            ObjectProvider<ReadinessGate> gate) {
        this.leave = leave;
        this.gate = gate;
        this.node = node;
        this.loader = loader;
        Duration time = phase.compareTo(MAX_HAND_OVER) > 0 ? MAX_HAND_OVER : phase;
        Duration half = time.isNegative() ? Duration.ZERO : time.dividedBy(2);
        this.handOverTimeout = half.compareTo(CLOSE_TIMEOUT) < 0 ? half : time.minus(CLOSE_TIMEOUT);
    }

    @Override
    public void start() {
        gate.ifUnique(ReadinessGate::beforeNodeStart);
        ContextClassLoaders.run(loader, node::start);
    }

    @Override
    public void stop() {
        leave.ifUnique(leaving -> leaving.awaitLeave(handOverTimeout));
        node.stop(handOverTimeout);
    }

    @Override
    public boolean isRunning() {
        return node.node().isPresent();
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
