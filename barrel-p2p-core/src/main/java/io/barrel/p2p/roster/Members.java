package io.barrel.p2p.roster;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.replica.ReplicaEntry;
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
final class Members {

    /** If most members are alive, one is found at once. If few are, a later attempt will find one. */
    private static final int ATTEMPTS = 16;

    /** How many members are checked to find several that are alive. */
    private static final int CONSIDERED = 4_096;

    private final NodeId self;
    private final RosterView view;
    private final Consumer<RosterOutput> outputs;
    private final Map<NodeId, ReplicaEntry> beliefs = new LinkedHashMap<>();
    private final Roll roll = new Roll();

    private boolean keepTombstones;

    Members(NodeId self, RosterView view, Consumer<RosterOutput> outputs) {
        this.self = self;
        this.view = view;
        this.outputs = outputs;
    }

    /** Overrides the replica's state of a member, until {@link #believeReplica}. */
    void believe(MemberEntry belief) {
        ReplicaEntry entry = RosterCodec.encode(belief);
        beliefs.put(belief.node(), entry);
        show(belief.node(), entry);
    }

    /** Removes the override, so that the replica's state is visible. */
    void believeReplica(NodeId node, @Nullable ReplicaEntry held) {
        if (beliefs.remove(node) != null) {
            show(node, held);
        }
    }

    /** A member is accused again, so that an earlier suspicion was unfounded does not count any more. */
    void accusedAgain(MemberEntry accusation) {
        if (isBelieved(accusation.node(), MemberStatus.ALIVE)) {
            believe(accusation);
            beliefs.remove(accusation.node());
        }
    }

    /** Whether the entry in the replica is newer than its override. */
    boolean isOutlivedBy(MemberEntry held) {
        MemberEntry belief = belief(held.node());
        return belief != null
                && (belief.incarnation() != held.incarnation()
                        || belief.refutation() != held.refutation()
                        || held.status() == MemberStatus.DEAD
                        || held.status() == MemberStatus.LEFT);
    }

    /** The override of a member; null if there is none. */
    @Nullable
    MemberEntry belief(NodeId node) {
        ReplicaEntry belief = beliefs.get(node);
        return belief == null ? null : RosterCodec.decode(belief);
    }

    private boolean isBelieved(NodeId node, MemberStatus status) {
        ReplicaEntry belief = beliefs.get(node);
        return belief != null && RosterCodec.status(belief) == status;
    }

    /** Adds a member without an event. */
    void install(NodeId node, ReplicaEntry entry) {
        roll.add(node);
        view.show(node, entry);
    }

    /** Members that are shown as gone although the replica has them alive. */
    List<NodeId> presumedGone() {
        return beliefs.keySet().stream()
                .filter(node -> !isBelieved(node, MemberStatus.ALIVE))
                .toList();
    }

    /** A random member that is alive and not excluded; null if none was found in a few attempts. */
    @Nullable
    NodeId anyAlive(RandomGenerator random, Predicate<NodeId> excluded) {
        for (int attempt = 0; attempt < ATTEMPTS && !roll.isEmpty(); attempt++) {
            NodeId node = roll.any(random);
            if (shown(node) == MemberStatus.ALIVE && !node.equals(self) && !excluded.test(node)) {
                return node;
            }
        }
        return null;
    }

    /** Some random members that are alive and not excluded; fewer if there are no more among the few thousand that are checked. */
    List<Peer> anyAlive(RandomGenerator random, int most, Predicate<NodeId> excluded) {
        List<Peer> alive = new ArrayList<>();
        for (NodeId node : roll.from(random, CONSIDERED)) {
            if (alive.size() >= most) {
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
    MemberStatus shown(NodeId node) {
        ReplicaEntry shown = view.get(node);
        return shown == null ? null : RosterCodec.status(shown);
    }

    /** Updates the visible state of a member from its override or the replica, and publishes what changed. */
    void show(NodeId node, @Nullable ReplicaEntry held) {
        ReplicaEntry before = view.get(node);
        if (held == null) {
            beliefs.remove(node);
            if (before != null) {
                roll.remove(node);
            }
            view.show(node, null);
            if (before != null && RosterCodec.status(before) == MemberStatus.DEAD) {
                outputs.accept(new RosterOutput.Forget(node));
            }
        } else {
            if (before == null) {
                roll.add(node);
            }
            ReplicaEntry entry = beliefs.getOrDefault(node, held);
            view.show(node, entry);
            if (!node.equals(self)) {
                tell(before, RosterCodec.decode(entry));
            }
        }
        keepTombstones();
    }

    private void tell(@Nullable ReplicaEntry before, MemberEntry now) {
        MemberStatus was = before == null ? null : RosterCodec.status(before);
        boolean wasThere = was == MemberStatus.ALIVE || was == MemberStatus.SUSPECT;
        MemberStatus status = now.status();
        NodeId node = now.node();
        switch (status) {
            case ALIVE -> {
                boolean again = before != null && RosterCodec.decode(before).incarnation() != now.incarnation();
                if (was != MemberStatus.ALIVE || again) {
                    emit(new MemberUp(node, now.incarnation()));
                }
            }
            case SUSPECT -> {
                if (!wasThere) {
                    // That the member came back must be published, too.
                    emit(new MemberUp(node, now.incarnation()));
                }
                if (was != MemberStatus.SUSPECT) {
                    emit(new MemberSuspected(node, now.incarnation(), now.requireAccuser(), now.requireReason()));
                }
            }
            case DEAD -> {
                if (wasThere) {
                    emit(new MemberDown(node, now.incarnation(), false, now.accuser(), now.reason()));
                }
            }
            case LEFT -> {
                if (wasThere) {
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
