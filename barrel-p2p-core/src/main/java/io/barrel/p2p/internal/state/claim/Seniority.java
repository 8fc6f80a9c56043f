package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.claim.NameSharing.ScopedParticipant;
import io.barrel.p2p.internal.state.scope.SharedName;
import io.barrel.p2p.scope.NameConflict;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stamps the claims of this node with the time since which its application uses each name, and knows over which names
 * it yields (docs/contributing/protocol.md, Scopes). On the loop, except for the public methods, which any thread may
 * call: they read a concurrent map.
 */
public final class Seniority {

    /** The seniority of a node that does not know the cluster yet. */
    static final long UNKNOWN = Long.MAX_VALUE;

    /** The seniority of a node that waits for an earlier application to return. */
    static final long LAST = UNKNOWN - 1;

    /** In place of the seniority of a node that cannot be in a conflict. */
    static final long ABSENT = 0;

    /**
     * For so long a node gives all its names the same stamp. Otherwise, two applications that start together could each
     * be the first with one name, and wait for each other.
     */
    private static final long START_MILLIS = 30_000;

    private final NodeId self;
    private final GroupScopes scopes;
    private final HybridClock clock;

    /** The groups in which this node takes part, and would yield to an earlier application. */
    private final Map<String, Rivalry> guarded = new ConcurrentHashMap<>();

    private boolean knowsCluster;
    private long firstStamp = UNKNOWN;
    private long firstStampAt;
    private boolean precedesRival;

    /**
     * The application is about to become ready.
     *
     * @param expectsPeers whether the node is still getting to know its cluster; if not, it needs its seniority now
     */
    public record Check(boolean expectsPeers) implements StateCommand {
        @Override
        public String stateName() {
            return ClaimReplica.NAME;
        }

        @Override
        public boolean isMandatory() {
            return true;
        }
    }

    Seniority(NodeId self, GroupScopes scopes, HybridClock clock) {
        this.self = self;
        this.scopes = scopes;
        this.clock = clock;
    }

    /**
     * Called when this node has read the claims of its cluster, or its wait for them has ended. Its timestamps are then
     * later than those of the running nodes, even if its clock is behind.
     *
     * @return the groups to review
     */
    List<String> onClusterKnown(Participations participations) {
        if (knowsCluster) {
            return List.of();
        }
        knowsCluster = true;
        return participations.groups().stream()
                .filter(group -> scopes.contestable(group) != null)
                .toList();
    }

    /** What this node publishes about itself in a group in which it takes part. */
    ScopedParticipant party(String name, ClaimGroup group, long now) {
        if (scopes.contestable(name) == null) {
            return new ScopedParticipant(self, scopes.local(), ABSENT, false);
        }
        Rivalry rivalry = group.view().sharing().rivalry();
        precedesRival |= rivalry.decided() && !rivalry.rivals().isEmpty() && !rivalry.yields();
        if (scopes.mayYield(name)) {
            guarded.put(name, rivalry);
        }
        long seniority = knowsCluster ? rivalry.seniority() : UNKNOWN;
        if (knowsCluster && (seniority == UNKNOWN || (seniority == LAST && !rivalry.yields()))) {
            seniority = stamp(group, now);
        }
        return new ScopedParticipant(self, scopes.local(), seniority, rivalry.yields());
    }

    private long stamp(ClaimGroup group, long now) {
        if (firstStamp == UNKNOWN || clock.isAhead(firstStamp)) {
            firstStamp = clock.now();
            firstStampAt = now;
        }
        boolean isAtWork = group.present().values().stream()
                .anyMatch(claim -> !claim.held().isEmpty());
        return now - firstStampAt < START_MILLIS && (precedesRival || !isAtWork) ? firstStamp : clock.now();
    }

    void onQuit(String group) {
        guarded.remove(group);
    }

    /** Whether this node uses a name that it would leave to an earlier application. */
    public boolean mayYield() {
        return !guarded.isEmpty();
    }

    /** Whether it is known for each such name which application had it first. */
    public boolean isDecided() {
        return guarded.values().stream().allMatch(Rivalry::decided);
    }

    /** The conflicts in which this node yields, ordered by kind and name. */
    public List<NameConflict> yielded() {
        return guarded.entrySet().stream()
                .filter(group -> group.getValue().yields())
                .sorted(Map.Entry.comparingByKey())
                .flatMap(group -> {
                    SharedName name = Objects.requireNonNull(SharedName.of(group.getKey()));
                    return group.getValue().yieldsTo().stream()
                            .map(application -> new NameConflict(name.kind(), name.name(), application));
                })
                .toList();
    }
}
