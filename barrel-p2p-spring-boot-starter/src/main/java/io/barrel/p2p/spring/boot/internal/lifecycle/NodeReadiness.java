package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.node.StartStatus;
import io.barrel.p2p.internal.node.StartWait;
import io.barrel.p2p.internal.runtime.join.ReadyPodMonitor;
import io.barrel.p2p.spring.boot.internal.lifecycle.UnreadyReason.Kind;
import io.barrel.p2p.store.SyncStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The readiness of a node, as the list of reasons against it. Health, the endpoint and the log show that list, also
 * while the {@link ReadinessGate} delays the start. Problems have no part in it. The rules are in
 * {@link ReadinessSnapshot}, and the transitions in {@link #advance}. Any thread may read it. The checks for problems
 * and the threads that publish a readiness state write its volatile fields; its monitor serializes the transitions.
 */
public final class NodeReadiness {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.Readiness");

    /** How long a pod may need to meet the next ones, or to learn that it is the first. */
    private static final Duration PEERS_GRACE = Duration.ofMinutes(1);

    private final BarrelP2p node;
    private final Readiness application;
    private final int minimumPeers;
    private final boolean servesIsolated;
    private volatile BooleanSupplier usesState = () -> false;

    /** Whether the application has published a readiness state. */
    private volatile boolean hasPublished;
    /** The node as it was when the application first accepted traffic; null before that. */
    private volatile @Nullable NodeInfo whenStarted;

    /** Whether the node is not ready yet, and needs peers. An orchestrator stops its predecessor once it is. */
    private volatile boolean isNewcomer;

    /** Whether the node has been {@link JoinStatus#UNVERIFIED}, after which it needs no peer. */
    private volatile boolean servesFromTables;

    private volatile List<Kind> logged = List.of();

    /**
     * Begins to observe the node and the application.
     *
     * @throws InvalidConfigurationException if the minimum of peers is negative
     */
    public NodeReadiness(BarrelP2p node, Readiness application, int minimumPeers, boolean servesIsolated) {
        if (minimumPeers < 0) {
            throw new InvalidConfigurationException("health.minimum-peers", minimumPeers, "must not be negative");
        }
        this.node = node;
        this.application = application;
        this.minimumPeers = minimumPeers;
        this.servesIsolated = servesIsolated;
        this.isNewcomer = minimumPeers > 0;
        application.onChange(() -> {
            hasPublished = true;
            recordStart();
            advance();
        });
        node.problems().check(PEERS_GRACE, this::poll);
    }

    /** Each poll tries again, because the node may be restarting when the application begins to accept traffic. */
    private void recordStart() {
        if (hasPublished && application.isAccepting() && whenStarted == null) {
            whenStarted = node.node().orElse(null);
        }
    }

    /** Makes the first synchronization a condition if the application uses maps, reminders or jobs. */
    public void requireSynchronization(BooleanSupplier usesState) {
        this.usesState = usesState;
    }

    /** The number of neighbours that the node needs. */
    public int minimumPeers() {
        return minimumPeers;
    }

    /** Why the node is not ready, in the order of the kinds; empty if it is ready. Changes nothing. */
    public List<UnreadyReason> reasons() {

        NodeInfo info = node.node().orElse(null);
        NodeFailure failure = node.failure().orElse(null);
        if (failure != null) {
            return only(Kind.FAILED, "An error has stopped the node: " + failure.problem());
        } else if (info == null) {
            return only(Kind.STOPPED, "The node is stopped.");
        }
        List<UnreadyReason> reasons = snapshot(info).reasons(minimumPeers, servesIsolated);
        String conflict = application.isHeld() ? node.nameCheck().obstacle().orElse(null) : null;
        if (conflict != null) {
            return Stream.concat(reasons.stream(), only(Kind.NAME_CONFLICT, conflict).stream())
                    .sorted(Comparator.comparing(UnreadyReason::kind))
                    .toList();
        }
        String refusing = application.isHeld()
                ? "A refusal by a seed node or a name conflict has ended a moment ago."
                : "The application is starting or stopping, or refuses traffic itself.";
        return reasons.isEmpty() && !application.isAccepting() ? only(Kind.REFUSING_TRAFFIC, refusing) : reasons;
    }

    private static List<UnreadyReason> only(Kind kind, String detail) {
        return List.of(new UnreadyReason(kind, detail));
    }

    private ReadinessSnapshot snapshot(NodeInfo info) {
        boolean usesReadyName = node.readyPods().isPresent();
        StartStatus start = node.startStatus();
        String obstacle = usesReadyName ? obstacle(start) : null;
        SyncStatus sync = node.synchronization().status();
        return new ReadinessSnapshot(
                info,
                node.joinStatus(),
                node.isRefused() && !start.isForced(),
                node.membership().views().active().size(),
                sync,
                !sync.isSynchronized() && usesState.getAsBoolean(),
                node.store().problem().orElse(null),
                node.store().damaged().isPresent(),
                start.awaited(),
                obstacle,
                servesFromTables || (usesReadyName && (obstacle == null || !isNewcomer)),
                isNewcomer,
                whenStarted);
    }

    /** Why a node with a DNS name for the ready pods still waits for its peers; null if it does not. */
    private @Nullable String obstacle(StartStatus start) {
        StartWait wait = start.awaited();
        if (wait == null) {
            return start.hasPassed() ? null : "The node is synchronizing with its peers.";
        }
        return wait.reason().concernsData() && !usesState.getAsBoolean() ? null : wait.toString();
    }

    /** Makes the transitions that are due, after each change of the application's state and every few seconds. */
    private synchronized void advance() {
        servesFromTables |= minimumPeers == 1 && node.joinStatus() == JoinStatus.UNVERIFIED;
        StartWait wait = node.startStatus().awaited();
        if (wait != null && wait.reason() == StartWait.Reason.READY_POD) {
            // The node may have given up waiting without the cluster's data, before an old pod became ready.
            isNewcomer = true;
        } else if (minimumPeers > 0 && reasons().isEmpty()) {
            isNewcomer = false;
            node.readyPods().ifPresent(ReadyPodMonitor::onReady);
        }
    }

    /** Whether a node looks for its cluster, and not because its peers have stopped. */
    public static boolean isSearching(NodeInfo info) {
        return info.state() == NodeState.JOINING && info.departedPeers() == 0;
    }

    /** Logs changes while the application runs, and reports the lack of peers, which the node itself does not know. */
    private Stream<Problem> poll() {
        recordStart();
        advance();
        if (whenStarted == null || !application.isAccepting()) {
            return Stream.empty();
        }
        List<UnreadyReason> reasons = reasons();
        List<Kind> kinds = reasons.stream().map(UnreadyReason::kind).toList();
        // A stop is logged by the node itself.
        if (!kinds.equals(logged) && !kinds.contains(Kind.STOPPED) && !application.isClosing()) {
            logged = kinds;
            log(log, reasons);
        }
        return reasons.stream()
                .filter(reason -> reason.kind() == Kind.TOO_FEW_PEERS)
                .map(reason -> ProblemCode.TOO_FEW_PEERS.warning(
                        null, "Health is OUT_OF_SERVICE. " + reason.detail(), adviceOnPeers()));
    }

    /** To delete a crashing pod does not help, because its controller creates another one. */
    private String adviceOnPeers() {
        String repair = node.readyPods().isPresent()
                ? "Repair or undo the rollout."
                : "Start more nodes, let UDP pass between them, or lower that minimum.";
        return repair + " Delete pods whose machine is gone with --force. If the other pods cannot be repaired,"
                + " scale to 0, and back when all have stopped; without volumes or a database, that loses their data.";
    }

    static void log(Logger logger, List<UnreadyReason> reasons) {
        String details = reasons.stream().map(UnreadyReason::detail).collect(Collectors.joining(" "));
        logger.atInfo().log("The node is {}", reasons.isEmpty() ? "ready" : "not ready. " + details);
    }
}
