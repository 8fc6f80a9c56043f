package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.JoinableThreads;
import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.internal.node.DataUse;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.store.SyncStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Delays the start of an application until its node is synchronized, if it uses maps, reminders or jobs, until its seed
 * nodes have had time to refuse it, and until it knows whether another application had its names first. After a refusal
 * or such a conflict the start ends, but the application stays unready, so that a rollout stalls instead of splitting
 * the cluster or losing work. Waits on the node's clock, and so advances virtual time. The threads that start its
 * contexts wait in it, and the thread {@code barrel-p2p-readiness} ends a hold. Its two flags are volatile or atomic,
 * and never reset.
 */
public final class ReadinessGate implements DisposableBean {

    private static final Logger syncLog = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.replica.SyncGate");
    private static final Logger joinLog = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.replica.JoinGate");

    /** How often a wait checks whether the application is being stopped. */
    private static final Duration STEP = Duration.ofMillis(100);

    private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(10);
    private static final Duration ERROR_PERIOD = Duration.ofMinutes(1);

    private final BarrelP2p node;
    private final NodeReadiness readiness;
    private final Readiness application;
    private final ConfigurableApplicationContext ownerContext;
    private final @Nullable SharedStoreConfig database;
    private final AtomicBoolean watching = new AtomicBoolean();
    private final JoinableThreads watcher = JoinableThreads.daemons("barrel-p2p-readiness");
    private volatile boolean usesState;

    /** The gate of a context and its children; {@code database} is null if the node keeps no store there. */
    public ReadinessGate(
            BarrelP2p node,
            NodeReadiness readiness,
            Readiness application,
            ConfigurableApplicationContext ownerContext,
            @Nullable SharedStoreConfig database) {
        this.node = node;
        this.readiness = readiness;
        this.application = application;
        this.ownerContext = ownerContext;
        this.database = database;
        readiness.requireSynchronization(() -> usesState(ownerContext));
        if (!application.isAccepting() && node.schedules() instanceof SchedulesClient jobs) {
            jobs.onApplicationStarting();
        }
    }

    /** Tells the node whether it has to wait for nodes that may have newer data. */
    public void beforeNodeStart() {
        if (!usesState(ownerContext)) {
            node.declare(DataUse.NONE);
        }
    }

    /** Whether this context, or one that was asked about before, uses maps, reminders or jobs. Any thread. */
    boolean usesState(ConfigurableApplicationContext context) {
        if (!usesState && new ReplicatedStateDetector(context).exists()) {
            usesState = true;
            node.declare(use(context));
        }
        return usesState;
    }

    private static DataUse use(ConfigurableApplicationContext context) {
        return new ReplicatedStateDetector(context).isCertain() ? DataUse.USED : DataUse.POSSIBLE;
    }

    /** Returns when the node is synchronized or only a runner can join it, and these lazy beans have been created. */
    void beforeRunners(ConfigurableApplicationContext context, List<String> lazyBeans) {
        if (!lazyBeans.isEmpty()) {
            usesState = true;
        }
        synchronize(context, true);
        lazyBeans.forEach(context::getBean);
    }

    /** Returns when the node is synchronized and its search has ended. A refusal or a conflict holds the readiness. */
    void beforeReady(ConfigurableApplicationContext context) {
        synchronize(context, false);
        if (context.equals(ownerContext)
                && (awaitSearch().isBlocked() || awaitNames().isPresent())) {
            application.hold();
        }
    }

    /** Lets jobs run, which a runner may have paused. If the readiness is held, polls for when to release it. */
    void afterReady() {
        if (node.schedules() instanceof SchedulesClient jobs) {
            jobs.onApplicationStarted();
        }
        if (application.isHeld() && !watching.getAndSet(true)) {
            application.publishHold();
            watcher.newThread(this::releaseWhenAccepted).start();
        }
    }

    /** The thread ends within a step after the context was closed. */
    @Override
    public void destroy() {
        watcher.join(10 * STEP.toMillis());
    }

    private void synchronize(ConfigurableApplicationContext context, boolean mayJoinLater) {
        if (awaitRestart().isEmpty()) {
            return;
        }
        if (!node.synchronization().status().hasBeenSynchronized() && usesState(context)) {
            awaitSynchronization(context, mayJoinLater);
        }
        new ReplicatedStateDetector(context).users().forEach(ReplicatedStateUser::catchUp);
    }

    private void awaitSynchronization(ConfigurableApplicationContext context, boolean mayJoinLater) {
        Duration nextError = Duration.ZERO;
        for (Duration waited = STEP; ; waited = waited.plus(STEP)) {
            step(context);
            NodeInfo info = awaitRestart()
                    .orElseThrow(() -> new IllegalStateException(
                            "The node stopped before it had the cluster's maps, reminders and jobs"));
            SyncStatus sync = node.synchronization().status();
            if (sync.hasBeenSynchronized()
                    || (mayJoinLater && node.startStatus().expectsJoin())) {
                return;
            }
            Optional<String> obstacle = sync.problem().or(() -> obstacle(info));
            if (obstacle.isEmpty() && waited.compareTo(PROGRESS_PERIOD) >= 0) {
                // Not at once: a member in service usually ends such a wait within a second.
                obstacle = Optional.ofNullable(node.startStatus().awaited())
                        .filter(wait -> wait.reason().needsOperator())
                        .map(StartWait::toString);
            }
            if (obstacle.isPresent()) {
                if (waited.compareTo(nextError) > 0) {
                    nextError = waited.plus(ERROR_PERIOD);
                    syncLog.atError().log("The application does not become ready: {}", obstacle.get());
                }
            } else if (waited.toMillis() % PROGRESS_PERIOD.toMillis() == 0) {
                NodeReadiness.log(syncLog, readiness.reasons());
            }
        }
    }

    private Optional<String> obstacle(NodeInfo info) {
        if (node.joinStatus().isBlocked()) {
            return Optional.of(ReadinessSnapshot.refusal(node.joinStatus(), info));
        }

        return database == null ? Optional.empty() : database.view().problem();
    }

    private JoinStatus awaitSearch() {
        while (awaitRestart().isPresent() && node.joinStatus().isPending()) {
            step(ownerContext);
        }
        return node.joinStatus();
    }

    /** The conflict that keeps the application unready, if there is one. */
    private Optional<String> awaitNames() {
        try {
            while (node.nameCheck().awaitAndIsPending()) {
                abandonIfClosed(ownerContext);
            }
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        return node.nameCheck().obstacle();
    }

    private void releaseWhenAccepted() {
        Duration sinceError = ERROR_PERIOD;
        while (!ownerContext.isClosed()) {
            NodeInfo info = node.node().orElse(null);
            JoinStatus status = node.joinStatus();
            boolean isPending = status.isPending() || node.nameCheck().isPending();
            Optional<String> conflict = node.nameCheck().obstacle();
            if (!isPending && !status.isBlocked() && conflict.isEmpty()) {
                joinLog.atInfo().log(
                        "No seed node refuses this node, and its names are free: the application can accept traffic");
                ApplicationCode.run(
                        application::release, failure -> joinLog.error("A listener to the readiness failed", failure));
                return;
            }
            Optional<String> obstacle = info != null && status.isBlocked()
                    ? Optional.of(ReadinessSnapshot.refusal(status, info))
                    : conflict;
            if (obstacle.isPresent() && sinceError.compareTo(ERROR_PERIOD) >= 0) {
                sinceError = Duration.ZERO;
                joinLog.atError().log("The application does not become ready: {}", obstacle.get());
            }
            sinceError = sinceError.plus(STEP);
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    private void step(ConfigurableApplicationContext context) {
        try {
            node.synchronization().await(STEP);
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (IllegalStateException e) {
            syncLog.debug("The node has stopped while the application waited for the cluster", e);
        }
        abandonIfClosed(context);
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("Interrupted while waiting for the cluster", cause);
    }

    /** Runners must not be called in a closing context, and Spring Boot must not report the stop as a failure. */
    private static void abandonIfClosed(ConfigurableApplicationContext context) {
        if (context.isClosed()) {
            syncLog.atInfo().log("The application is stopped while it waits for the cluster");
            throw new AbandonedRunException(context);
        }
    }

    /**
     * Waits while the node restarts after an error, which takes a few seconds at most.
     *
     * @return the node; empty if it was stopped
     * @throws NodeStartException if its failure is permanent
     */
    private Optional<NodeInfo> awaitRestart() {
        for (Optional<NodeFailure> failure = node.failure(); failure.isPresent(); failure = node.failure()) {
            if (failure.get().isPermanent()) {
                throw startException(failure.get());
            }
            LockSupport.parkNanos(STEP.toNanos());
        }
        return node.node();
    }

    private static NodeStartException startException(NodeFailure failure) {
        if (failure.cause() instanceof NodeStartException ofRestart) {
            return ofRestart;
        }
        return LinkageProblem.in(failure.cause())
                .map(LinkageProblem::toStartException)
                .orElseGet(() -> new NodeStartException(
                        NodeStartException.Kind.UNEXPECTED_ERROR,
                        failure.problem(),
                        failure.remedy(),
                        failure.cause()));
    }
}
