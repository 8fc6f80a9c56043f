package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.SyncStatus;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication.AbandonedRunException;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Delays the start of an application that uses maps, reminders or jobs until its node is synchronized for the first
 * time. It waits on the node's clock, so under virtual time it advances that time.
 */
public final class SyncGate {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.replica.SyncGate");

    /** How often the wait checks whether the application is being stopped. */
    private static final Duration STEP = Duration.ofMillis(100);

    /** How long the runners wait if no contact responds. */
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(10);
    private static final Duration ERROR_PERIOD = Duration.ofMinutes(1);

    private final BarrelP2p node;
    private final ConfigurableApplicationContext ownerContext;
    private final @Nullable SharedStoreConfig database;
    private volatile boolean needed;

    /** Creates it; {@code database} is null if the node keeps no store there. */
    public SyncGate(BarrelP2p node, ConfigurableApplicationContext ownerContext, @Nullable SharedStoreConfig database) {
        this.database = database;
        this.node = node;
        this.ownerContext = ownerContext;
    }

    /** Whether the application, or a child context that has started, uses maps, reminders or jobs. Any thread. */
    public boolean isNeeded() {
        return needed || isNeededBy(ownerContext);
    }

    private boolean isNeededBy(ConfigurableApplicationContext context) {
        boolean uses = new ReplicatedStateDetector(context).exists();
        if (uses) {
            needed = true;
        }
        return uses;
    }

    /** Returns when the node is synchronized, or when no contact has responded for 3 s and there is no database to read. */
    void beforeRunners(ConfigurableApplicationContext context) {
        pass(context, database == null);
    }

    /** Returns when the node is synchronized. */
    void beforeReady(ConfigurableApplicationContext context) {
        pass(context, false);
    }

    private void pass(ConfigurableApplicationContext context, boolean untilSilence) {
        FailureGate.pass(node);
        if (isUnsynchronized() && (needed || isNeededBy(context))) {
            await(context, untilSilence);
        }
        new ReplicatedStateDetector(context).users().forEach(ReplicatedStateUser::catchUp);
    }

    private boolean isUnsynchronized() {
        return node.node().isPresent() && !node.synchronization().status().hasBeenSynchronized();
    }

    private void await(ConfigurableApplicationContext context, boolean untilSilence) {
        Duration nextError = Duration.ZERO;
        boolean mayAbandon = untilSilence;
        for (Duration waited = STEP; !step(context); waited = waited.plus(STEP)) {
            SyncStatus status = node.synchronization().status();
            mayAbandon = mayAbandon && !hasContactResponded(status, waited);
            Optional<String> obstacle = status.problem().or(this::refusal).or(this::databaseProblem);
            if (obstacle.isPresent()) {
                if (waited.compareTo(nextError) > 0) {
                    nextError = waited.plus(ERROR_PERIOD);
                    log.atError().log("The application does not become ready: {}", obstacle.get());
                }
            } else if (mayAbandon && waited.compareTo(SILENCE) >= 0 && !isCatchingUp()) {
                log.atWarn()
                        .log(
                                "No contact has answered for {} s: ApplicationRunner beans run without the cluster's"
                                        + " maps, reminders and jobs. Startup completes when a peer has sent"
                                        + " them, or after barrel.p2p.claim.arrival-timeout without them. This is"
                                        + " normal for the first node of a cluster",
                                SILENCE.toSeconds());
                return;
            } else if (waited.toMillis() % PROGRESS_PERIOD.toMillis() == 0) {
                log.atInfo().log(
                        "Waiting for the cluster's maps, reminders and jobs (state {}; this node has {} entries, and expects {})",
                        status.state().word(),
                        status.entries(),
                        status.expectedEntries());
            }
        }
    }

    /**
     * Whether a contact has ever responded. A node catches up for 3 s after its first dial, and longer only if
     * something has arrived, such as the beginning of a handshake that a busy machine is slow to complete.
     */
    private boolean hasContactResponded(SyncStatus status, Duration waited) {
        return status.state() != SyncState.WAITING
                || waited.compareTo(SILENCE.multipliedBy(2)) >= 0
                || node.node().filter(info -> info.state() == NodeState.JOINED).isPresent();
    }

    private Optional<String> refusal() {
        return node.node()
                .map(NodeInfo::attempts)
                .filter(attempts -> attempts.refused() > 0)
                .map(attempts -> "Authentication with its seed nodes fails, so it cannot load the maps, reminders and"
                        + " jobs of its cluster: " + attempts.reasons());
    }

    private Optional<String> databaseProblem() {
        return database == null ? Optional.empty() : database.view().problem();
    }

    private boolean isCatchingUp() {
        return node.node().filter(NodeInfo::catchingUp).isPresent();
    }

    /** Waits for one step; returns whether the node is synchronized. */
    private boolean step(ConfigurableApplicationContext context) {
        boolean done;
        try {
            done = node.synchronization().await(STEP);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the cluster's maps, reminders and jobs", e);
        } catch (IllegalStateException e) {
            abandonIfClosed(context);
            FailureGate.pass(node);
            if (node.node().isPresent()) {
                // It has restarted.
                return false;
            }
            throw new IllegalStateException("The node stopped before it had the cluster's maps, reminders and jobs", e);
        }
        abandonIfClosed(context);
        return done || node.synchronization().status().hasBeenSynchronized();
    }

    /** Runners must not be called in a context that is closing, and Spring Boot must not report the stop as a failure. */
    private static void abandonIfClosed(ConfigurableApplicationContext context) {
        if (context.isClosed()) {
            log.atInfo().log("The application is stopped while it waits for the cluster's maps, reminders and jobs");
            throw new AbandonedRunException(context);
        }
    }
}
