package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.test.InMemoryCluster;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;

/**
 * Lets the thread that starts or closes a context use its in-memory cluster: Spring keeps contexts for tests on other
 * threads, and closes the last ones when the JVM ends. Takes the place of the bean that makes a node leave and waits
 * for that in real time; this node leaves when it stops. Those threads share only a volatile flag.
 */
final class VirtualTimeLifecycle implements SmartLifecycle, ApplicationListener<ContextClosedEvent> {

    /** The name of the bean that it replaces. */
    static final String NAME = "p2pLeaveLifecycle";

    private final InMemoryCluster cluster;
    private volatile boolean running;

    VirtualTimeLifecycle(InMemoryCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void start() {
        cluster.moveToCurrentThread();
        running = true;
    }

    /** Called before any bean is stopped. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        cluster.moveToCurrentThread();
    }

    @Override
    public void stop() {
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Starts before the node, and stops after it. */
    @Override
    public int getPhase() {
        return Integer.MIN_VALUE;
    }
}
