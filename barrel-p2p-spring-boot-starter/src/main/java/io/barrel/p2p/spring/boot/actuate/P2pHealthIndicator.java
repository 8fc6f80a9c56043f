package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.UnreadyReason;
import io.barrel.p2p.store.StoreStatus;
import io.barrel.p2p.store.SyncStatus;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * The health of a node, which follows from the first reason why it is not ready. Without one it is {@code UP}, or
 * {@code UNKNOWN} while the node looks for its cluster. That maps to HTTP 200: nodes may find each other through a
 * service that lists only ready ones. The details list problems too, which never change the status.
 */
@RegisterReflectionForBinding(ProblemsDescriptor.Entry.class)
public class P2pHealthIndicator extends AbstractHealthIndicator {

    private static final int MAX_PROBLEMS = 20;

    private final BarrelP2p node;
    private final NodeReadiness readiness;

    /** Creates an indicator for the given node. */
    public P2pHealthIndicator(BarrelP2p node, NodeReadiness readiness) {
        super("P2P health check failed");
        this.node = node;
        this.readiness = readiness;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        List<UnreadyReason> reasons = readiness.reasons();
        Optional<NodeFailure> failure = node.failure();
        Optional<NodeInfo> running = failure.isPresent() ? Optional.empty() : node.node();
        Status ready = running.filter(NodeReadiness::isSearching).isPresent() ? Status.UNKNOWN : Status.UP;
        builder.status(reasons.isEmpty() ? ready : status(reasons.get(0), ready))
                .withDetail(
                        "state",
                        running.map(NodeInfo::state).orElse(NodeState.STOPPED).word());
        failure.ifPresent(cause -> builder.withDetail("failure", NodeFailureDescriptor.of(cause)));
        running.ifPresent(info -> addDetails(builder, info));
        if (!reasons.isEmpty()) {
            builder.withDetail(
                    "notReady", reasons.stream().map(UnreadyReason::describe).toList());
        }
        List<Problem> problems = node.problems().snapshot();
        if (!problems.isEmpty()) {
            builder.withDetail(
                    "problems",
                    problems.stream()
                            .sorted(Comparator.comparing(Problem::severity))
                            .limit(MAX_PROBLEMS)
                            .map(ProblemsDescriptor.Entry::of)
                            .toList());
        }
    }

    private static Status status(UnreadyReason reason, Status ready) {
        return switch (reason.kind()) {
            case FAILED, STORE_FAILING, STORE_DAMAGED, HEAP_FULL, ISOLATED -> Status.DOWN;
            case STOPPED, NOT_SYNCHRONIZED, CATCHING_UP, REFUSED, NAME_CONFLICT, LEFT, TOO_FEW_PEERS ->
                Status.OUT_OF_SERVICE;
            // Spring Boot's readinessState reports it.
            case REFUSING_TRAFFIC -> ready;
        };
    }

    private void addDetails(Health.Builder builder, NodeInfo info) {
        Views views = node.membership().views();
        SyncStatus sync = node.synchronization().status();
        builder.withDetail("activePeers", views.active().size())
                .withDetail("passivePeers", views.passive().size())
                .withDetail("minimumPeers", readiness.minimumPeers())
                .withDetail("members", members())
                .withDetail("sync", details(sync));
        if (info.departedPeers() > 0) {
            builder.withDetail("departedPeers", info.departedPeers());
        }
        if (info.state() == NodeState.ISOLATED) {
            builder.withDetail("isolatedSince", info.stateSince().toString());
        }
        if (info.catchingUp()) {
            builder.withDetail("catchingUp", true);
        }
        StoreStatus store = node.store();
        store.problem().ifPresent(problem -> builder.withDetail("store", String.valueOf(problem.getMessage())));
        store.damaged().ifPresent(file -> builder.withDetail("storeDamaged", file.toString()));
        if (!info.attempts().reasons().isEmpty()) {
            builder.withDetail("contacts", info.attempts().reasons());
        }
        builder.withDetail("dataDir", info.dataDir().toString());
    }

    private static Map<String, Object> details(SyncStatus sync) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("state", sync.state().word());
        details.put("progress", sync.progress());
        sync.horizon().ifPresent(horizon -> details.put("horizon", horizon.toString()));
        sync.problem().ifPresent(problem -> details.put("problem", problem));
        return details;
    }

    /** How many members the cluster has, by status. */
    private Map<String, Integer> members() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (MemberStatus status : MemberStatus.values()) {
            counts.put(status.word(), node.roster().count(status));
        }
        return counts;
    }
}
