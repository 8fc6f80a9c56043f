package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Keeps an application unready while the contacts of its new node refuse it, so that a rollout stops instead of splitting the cluster. The start waits
 * only for their first response; after a refusal it ends as usual, and a thread makes the application ready later.
 */
public final class JoinGate implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.replica.JoinGate");

    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration ERROR_PERIOD = Duration.ofMinutes(1);

    private final BarrelP2p node;
    private final Readiness readiness;
    private final ConfigurableApplicationContext ownerContext;

    private final AtomicBoolean watching = new AtomicBoolean();
    private final JoinableThreads watcher = JoinableThreads.daemons("barrel-p2p-readiness");

    public JoinGate(BarrelP2p node, Readiness readiness, ConfigurableApplicationContext ownerContext) {
        this.node = node;
        this.readiness = readiness;
        this.ownerContext = ownerContext;
    }

    /** Waits, on the node's clock, until the outcome is known; holds the readiness if the node is refused. Child contexts pass. */
    void beforeReady(ConfigurableApplicationContext context) {
        if (!context.equals(ownerContext)) {
            return;
        }
        for (Duration waited = Duration.ZERO; ; waited = waited.plus(STEP)) {
            FailureGate.pass(node);
            NodeInfo info = node.node().orElse(null);
            JoinOutcome outcome = info == null ? JoinOutcome.CLEAR : outcome(info, waited, false);
            if (outcome == JoinOutcome.REFUSED) {
                readiness.hold();
            }
            if (outcome != JoinOutcome.PENDING) {
                return;
            }
            step();
        }
    }

    private JoinOutcome outcome(NodeInfo info, Duration waited, boolean wasRefused) {
        return JoinOutcome.of(info, node.synchronization().status(), waited, wasRefused);
    }

    private void step() {
        try {
            node.synchronization().await(STEP);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the contacts of the node", e);
        } catch (IllegalStateException e) {
            log.debug("The node has stopped while the application waited for its contacts", e);
        }
        if (ownerContext.isClosed()) {
            throw new AbandonedRunException(ownerContext);
        }
    }

    /** If the readiness is held, starts polling for when to release it. */
    void afterReady() {
        if (readiness.isHeld() && !watching.getAndSet(true)) {
            readiness.publishHold();
            watcher.newThread(this::watch).start();
        }
    }

    /** The thread ends within a step after the context was closed. */
    @Override
    public void destroy() {
        watcher.join(10 * STEP.toMillis());
    }

    private void watch() {
        Duration sinceRefusal = Duration.ZERO;
        Duration sinceError = ERROR_PERIOD;
        while (!ownerContext.isClosed()) {
            NodeInfo info = node.node().orElse(null);
            JoinOutcome outcome = info == null ? JoinOutcome.PENDING : outcome(info, sinceRefusal, true);
            if (outcome == JoinOutcome.CLEAR) {
                log.atInfo().log("No seed node refuses this node: the application can accept traffic");
                readiness.release();
                return;
            }
            if (info != null && outcome == JoinOutcome.REFUSED && sinceError.compareTo(ERROR_PERIOD) >= 0) {
                sinceError = Duration.ZERO;
                log.atError()
                        .log(
                                "The application does not become ready: authentication with its seed nodes fails, and serving"
                                        + " without them would cause a split-brain: {}",
                                info.attempts().reasons());
            }
            sinceRefusal = outcome == JoinOutcome.REFUSED || info == null ? Duration.ZERO : sinceRefusal.plus(STEP);
            sinceError = sinceError.plus(STEP);
            LockSupport.parkNanos(STEP.toNanos());
        }
    }
}
