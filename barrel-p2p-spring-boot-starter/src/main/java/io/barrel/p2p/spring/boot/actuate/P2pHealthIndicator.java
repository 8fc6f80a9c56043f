package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.store.StoreStatus;
import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.SyncStatus;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * The health of a node.
 *
 * <ul>
 *   <li>{@code UP}: it has at least the minimum number of neighbours, counting those that have left gracefully or are
 *       known to have terminated.
 *   <li>{@code UNKNOWN}: joining, if the minimum is 0. This maps to HTTP 200: nodes may find each other through a
 *       service that lists only ready ones.
 *   <li>{@code OUT_OF_SERVICE}: fewer neighbours than the minimum, left, or stopped; refused by its contacts before the
 *       application was first ready, so that a rollout stops; or just started and still fetching the members and
 *       services of the cluster, or its maps, reminders and jobs if the application uses them.
 *   <li>{@code DOWN}: stopped by an {@linkplain BarrelP2p#failure unexpected error}; or isolated: all its peers fell silent, unless {@link HealthProperties#isolated} says otherwise;
 *       or jobs, reminders and maps cannot be written to
 *       disk, or were damaged there and not compared with another node since; or the application waits for
 *       more of them than its heap can hold.
 * </ul>
 */
public class P2pHealthIndicator extends AbstractHealthIndicator {

    private final BarrelP2p node;
    private final int minimumPeers;
    private final Status isolated;
    private final BooleanSupplier usesState;
    /** The node as it was when the application first became ready; null before that. */
    private volatile @Nullable NodeInfo whenReady;

    /**
     * Creates an indicator for the given node.
     *
     * @param usesState whether the application uses maps, reminders or jobs
     * @throws InvalidConfigurationException if the minimum of peers is negative
     */
    public P2pHealthIndicator(BarrelP2p node, HealthProperties properties, BooleanSupplier usesState) {
        super("P2P health check failed");
        this.minimumPeers = properties.minimumPeers();
        if (minimumPeers < 0) {
            throw new InvalidConfigurationException("health.minimum-peers", minimumPeers, "must not be negative");
        }
        this.node = node;
        this.usesState = usesState;
        this.isolated = properties.isolated() == HealthProperties.Isolated.UP ? Status.UP : Status.DOWN;
    }

    /** The application accepts traffic. From the first call on, neither a refusal nor the arrival of a first peer changes that. */
    public void ready() {
        if (whenReady == null) {
            whenReady = node.node().orElse(null);
        }
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        Optional<NodeInfo> running = node.node();
        Optional<NodeFailure> failure = node.failure();
        if (failure.isPresent()) {
            builder.down()
                    .withDetail("state", NodeState.STOPPED.word())
                    .withDetail("failure", NodeFailureDescriptor.of(failure.get()));
            return;
        }
        if (running.isEmpty()) {
            builder.outOfService().withDetail("state", NodeState.STOPPED.word());
            return;
        }
        NodeInfo info = running.get();
        Views views = node.membership().views();
        SyncStatus sync = node.synchronization().status();
        builder.status(status(info, sync, views.active().size()))
                .withDetail("state", info.state().word())
                .withDetail("activePeers", views.active().size())
                .withDetail("passivePeers", views.passive().size())
                .withDetail("minimumPeers", minimumPeers)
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

    private Status status(NodeInfo info, SyncStatus sync, int activePeers) {
        NodeInfo ready = whenReady;
        boolean refused = info.attempts().refused() > 0;
        // A refusal stops the rollout of a new node. It must not also take the existing node out of service.
        boolean servesApart = refused && ready != null;
        // Data lost with a damaged file has yet to arrive from other nodes; a lone node does not wait for it.
        boolean lacksEntries = node.store().damaged().isPresent()
                && info.state() != NodeState.ALONE
                && !servesApart
                && info.departedPeers() == 0
                && (info.state() != NodeState.JOINED || info.catchingUp());
        if (node.store().problem().isPresent() || lacksEntries) {
            return Status.DOWN;
        }
        if (!sync.hasBeenSynchronized() && !servesApart && usesState.getAsBoolean()) {
            return sync.state() == SyncState.FULL ? Status.DOWN : Status.OUT_OF_SERVICE;
        }
        // A node that has served without a cluster stays in service when its first peer arrives.
        boolean hasServed =
                ready != null && !ready.catchingUp() && ready.startedAt().equals(info.startedAt());
        if (info.catchingUp() && !hasServed && !servesApart) {
            return Status.OUT_OF_SERVICE;
        }
        if (refused && ready == null && info.departedPeers() == 0 && info.state() != NodeState.ISOLATED) {
            return Status.OUT_OF_SERVICE;
        }
        Status byPeers = activePeers + info.departedPeers() >= minimumPeers ? Status.UP : Status.OUT_OF_SERVICE;
        return switch (info.state()) {
            case ISOLATED -> isolated;
            case LEFT, STOPPED -> Status.OUT_OF_SERVICE;
            case JOINED, ALONE -> byPeers;
            case JOINING -> info.departedPeers() > 0 ? byPeers : whileJoining();
        };
    }

    private Status whileJoining() {
        return minimumPeers == 0 ? Status.UNKNOWN : Status.OUT_OF_SERVICE;
    }
}
