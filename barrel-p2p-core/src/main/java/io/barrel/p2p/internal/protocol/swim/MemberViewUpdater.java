package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the members as the application sees them, and publishes an event for each change. A member's state is its
 * entry in the replica, unless a local override applies: for an open suspicion that is unfounded, or for a member that
 * is presumed dead while this node is isolated.
 */
final class MemberViewUpdater {

    /** If most members are alive, one is found at once. If few are, a later attempt will find one. */
    private static final int MAX_ATTEMPTS = 16;

    /** How many members are checked to find several that are alive. */
    private static final int MAX_SCANNED = 4_096;

    private final NodeId self;
    private final RosterView view;
    private final Consumer<RosterOutput> outputs;
    private final Map<NodeId, ReplicaEntry> overrides = new LinkedHashMap<>();
    private final RandomNodeSet nodes = new RandomNodeSet();

    private boolean keepTombstones;

    MemberViewUpdater(NodeId self, RosterView view, Consumer<RosterOutput> outputs) {
        this.self = self;
        this.view = view;
        this.outputs = outputs;
    }

    /** Overrides the replica's state of a member, until {@link #clearOverride}. */
    void setOverride(MemberEntry override) {
        ReplicaEntry entry = RosterCodec.encode(override);
        overrides.put(override.node(), entry);
        update(override.node(), entry);
    }

    /** Removes the override, so that the replica's state is visible. */
    void clearOverride(NodeId node, @Nullable ReplicaEntry held) {
        if (overrides.remove(node) != null) {
            update(node, held);
        }
    }

    /** A member is accused again, which ends the override that showed it alive after an unfounded suspicion. */
    void onAccusedAgain(MemberEntry accusation) {
        if (isOverriddenAs(accusation.node(), MemberStatus.ALIVE)) {
            setOverride(accusation);
            overrides.remove(accusation.node());
        }
    }

    /** Whether the entry in the replica is newer than its override. */
    boolean isOverrideStale(MemberEntry held) {
        MemberEntry override = overrideOf(held.node());
        return override != null
                && (override.incarnation() != held.incarnation()
                        || override.refutation() != held.refutation()
                        || held.status() == MemberStatus.DEAD
                        || held.status() == MemberStatus.LEFT);
    }

    /** The override of a member; null if there is none. */
    @Nullable
    MemberEntry overrideOf(NodeId node) {
        ReplicaEntry override = overrides.get(node);
        return override == null ? null : RosterCodec.decode(override);
    }

    private boolean isOverriddenAs(NodeId node, MemberStatus status) {
        ReplicaEntry override = overrides.get(node);
        return override != null && RosterCodec.status(override) == status;
    }

    /** Adds a present member without an event. */
    void install(NodeId node, ReplicaEntry entry) {
        nodes.add(node);
        view.update(node, entry);
    }

    /** Members that are shown as gone although the replica has them alive. */
    List<NodeId> presumedDead() {
        return overrides.keySet().stream()
                .filter(node -> !isOverriddenAs(node, MemberStatus.ALIVE))
                .toList();
    }

    /** A random member that is alive and not excluded; null if none was found in a few attempts. */
    @Nullable
    NodeId randomAlive(RandomGenerator random, Predicate<NodeId> excluded) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS && !nodes.isEmpty(); attempt++) {
            NodeId node = nodes.pickRandom(random);
            if (visibleStatus(node) == MemberStatus.ALIVE && !node.equals(self) && !excluded.test(node)) {
                return node;
            }
        }
        return null;
    }

    /** Some random live members that are not excluded; fewer if there are no more among the few thousand checked. */
    List<Peer> randomAlive(RandomGenerator random, int max, Predicate<NodeId> excluded) {
        List<Peer> alive = new ArrayList<>();
        for (NodeId node : nodes.scanFromRandom(random, MAX_SCANNED)) {
            if (alive.size() >= max) {
                break;
            }
            ReplicaEntry shown = view.get(node);
            if (shown != null
                    && RosterCodec.status(shown) == MemberStatus.ALIVE
                    && !node.equals(self)
                    && !excluded.test(node)) {
                alive.add(new Peer(node, RosterCodec.decode(shown).address()));
            }
        }
        return alive;
    }

    @Nullable
    MemberStatus visibleStatus(NodeId node) {
        ReplicaEntry shown = view.get(node);
        return shown == null ? null : RosterCodec.status(shown);
    }

    /** Updates the visible state of a member from its override or the replica, and publishes what changed. */
    void update(NodeId node, @Nullable ReplicaEntry held) {
        ReplicaEntry before = view.get(node);
        if (held == null) {
            overrides.remove(node);
            view.update(node, null);
            if (before != null && RosterCodec.status(before) == MemberStatus.DEAD) {
                outputs.accept(new RosterOutput.Forget(node));
            }
        } else {
            ReplicaEntry entry = overrides.getOrDefault(node, held);
            view.update(node, entry);
            if (!node.equals(self)) {
                publishChange(before, RosterCodec.decode(entry));
            }
        }
        boolean present = isPresent(view.get(node));
        if (present && !isPresent(before)) {
            nodes.add(node);
        } else if (!present && isPresent(before)) {
            nodes.remove(node);
        }
        keepTombstones();
    }

    private static boolean isPresent(@Nullable ReplicaEntry entry) {
        return entry != null && RosterCodec.status(entry).isPresent();
    }

    private void publishChange(@Nullable ReplicaEntry before, MemberEntry now) {
        MemberStatus was = before == null ? null : RosterCodec.status(before);
        boolean wasPresent = was == MemberStatus.ALIVE || was == MemberStatus.SUSPECT;
        MemberStatus status = now.status();
        NodeId node = now.node();
        String version = now.version();
        if (status.isPresent() && version != null) {
            view.onVersion(version);
        }
        switch (status) {
            case ALIVE -> {
                boolean restarted = before != null && RosterCodec.incarnation(before) != now.incarnation();
                if (was != MemberStatus.ALIVE || restarted) {
                    emit(new MemberUp(node, now.incarnation()));
                }
            }
            case SUSPECT -> {
                if (!wasPresent) {
                    // That the member came back must be published, too.
                    emit(new MemberUp(node, now.incarnation()));
                }
                if (was != MemberStatus.SUSPECT) {
                    emit(new MemberSuspected(node, now.incarnation(), now.requireAccuser(), now.requireReason()));
                }
            }
            case DEAD -> {
                if (wasPresent) {
                    emit(new MemberDown(node, now.incarnation(), false, now.accuser(), now.reason()));
                }
            }
            case LEFT -> {
                if (wasPresent) {
                    emit(new MemberDown(node, now.incarnation(), true, null, null));
                }
            }
        }
        if (status == MemberStatus.DEAD && was != MemberStatus.DEAD) {
            outputs.accept(new RosterOutput.Remember(new Peer(node, now.address())));
        } else if (status != MemberStatus.DEAD && was == MemberStatus.DEAD) {
            outputs.accept(new RosterOutput.Forget(node));
        }
    }

    private void emit(P2pEvent event) {
        outputs.accept(new RosterOutput.Emit(event));
    }

    private void keepTombstones() {
        boolean keep = view.count(MemberStatus.SUSPECT) + view.count(MemberStatus.DEAD) > 0;
        if (keep != keepTombstones) {
            keepTombstones = keep;
            outputs.accept(new RosterOutput.KeepTombstones(keep));
        }
    }
}
