package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.internal.protocol.replica.MemberLiveness;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The roster as other threads read it. The loop writes it one member at a time, so a change costs no more in a large
 * cluster than in a small one. A reader sees the current state of each member, or the one of a moment ago. The members
 * are in a concurrent map, and the suspicions are guarded by their own monitor.
 */
public final class RosterView implements Roster {

    /** How many suspicions are remembered. */
    static final int HISTORY = 256;

    private static final Pattern RELEASE_SUFFIX = Pattern.compile("\\+(\\d{1,9})$");

    private static final WeakReference<Decoded> NOTHING = new WeakReference<>(null);

    /** The entry that is shown of each member. Only its status is decoded before it is read. */
    private final Map<NodeId, ReplicaEntry> members = new ConcurrentHashMap<>();

    private final Map<MemberStatus, Integer> counts = new ConcurrentHashMap<>();
    private final Deque<Suspicion> history = new ArrayDeque<>();

    /** Weak, because a member takes several times as much memory decoded, and few are read often. */
    private volatile WeakReference<Decoded> decoded = NOTHING;

    private volatile int oldestRelease = Integer.MAX_VALUE;

    /** What was read since the last change. */
    private static final class Decoded {

        final Map<NodeId, Optional<Member>> single = new ConcurrentHashMap<>();
        volatile @Nullable List<Member> all;
    }

    RosterView() {}

    @Nullable
    ReplicaEntry get(NodeId node) {
        return members.get(node);
    }

    /** Whether a member is shown as dead, by the verdict of the cluster or of this node alone. */
    public boolean isDead(NodeId node) {
        ReplicaEntry entry = members.get(node);
        return entry != null && RosterCodec.status(entry) == MemberStatus.DEAD;
    }

    /** Whether a member is alive or suspected. */
    public boolean isPresent(NodeId node) {
        ReplicaEntry entry = members.get(node);
        return entry != null && RosterCodec.status(entry).isPresent();
    }

    /** The names of the members that are alive or suspected, in any order. */
    public Stream<NodeId> present() {
        return members.keySet().stream().filter(this::isPresent);
    }

    /** The liveness in the version of a member's entry; null if none. Only a departed one is decoded: a hot path. */
    @Nullable
    MemberLiveness liveness(NodeId node) {
        ReplicaEntry entry = members.get(node);
        if (entry == null) {
            return null;
        }
        MemberStatus status = RosterCodec.status(entry);
        MemberEntry lost = status == MemberStatus.ALIVE ? null : RosterCodec.decode(entry);
        return new MemberLiveness(
                RosterCodec.incarnation(entry),
                status.isPresent(),
                status == MemberStatus.SUSPECT,
                status == MemberStatus.LEFT,
                lost != null && lost.portClosed(),
                lost == null || status.isPresent() ? Long.MAX_VALUE : lost.since());
    }

    /** As {@link RosterSelf#scopeHash}; 0 if it is not known. */
    public int scopeHash(NodeId node) {
        ReplicaEntry entry = members.get(node);
        return entry == null ? 0 : RosterCodec.decode(entry).scopeHash();
    }

    /** Since when the n-th latest member with a status has had it; 0 if there are fewer. */
    long nthLatest(MemberStatus status, int n) {
        if (count(status) < n) {
            return 0;
        }
        long[] times = members.values().stream()
                .filter(entry -> RosterCodec.status(entry) == status)
                .mapToLong(RosterCodec::since)
                .sorted()
                .toArray();
        return times[times.length - n];
    }

    /** Updates a member; null to remove it. */
    void update(NodeId node, @Nullable ReplicaEntry shown) {
        ReplicaEntry before = shown == null ? members.remove(node) : members.put(node, shown);
        decoded = NOTHING;
        if (before != null) {
            counts.merge(RosterCodec.status(before), -1, Integer::sum);
        }
        if (shown != null) {
            counts.merge(RosterCodec.status(shown), 1, Integer::sum);
        }
    }

    /** The release number in a {@link Member#version}; 0 if it has none. */
    public static int releaseOf(String version) {
        Matcher suffix = RELEASE_SUFFIX.matcher(version);
        return suffix.find() ? Integer.parseInt(suffix.group(1)) : 0;
    }

    /** A member of that version is present. */
    void onVersion(String version) {
        oldestRelease = Math.min(oldestRelease, releaseOf(version));
    }

    /** The oldest release that another member has run while it was present, even if it has gone since. */
    public int oldestRelease() {
        return oldestRelease;
    }

    @Override
    public List<Member> members() {
        Decoded known = decoded();
        List<Member> all = known.all;
        if (all == null) {
            all = members.values().stream()
                    .map(RosterView::member)
                    .sorted(Comparator.comparing(Member::node))
                    .collect(Collectors.toUnmodifiableList());
            known.all = all;
        }
        return all;
    }

    /** The members that have a status, in any order. The others, which can be many more, are not decoded. */
    public List<Member> withStatus(MemberStatus status) {
        return members.values().stream()
                .filter(entry -> RosterCodec.status(entry) == status)
                .map(RosterView::member)
                .toList();
    }

    @Override
    public Optional<Member> member(NodeId node) {
        Decoded known = decoded();
        Optional<Member> member = known.single.getOrDefault(node, Optional.empty());
        ReplicaEntry entry = member.isPresent() ? null : members.get(node);
        if (entry != null) {
            member = Optional.of(member(entry));
            known.single.put(node, member);
        }
        return member;
    }

    /**
     * The cache of decoded members. It is published before it is filled, so that it cannot miss a change: the change
     * either replaces the cache or is in it.
     */
    private Decoded decoded() {
        Decoded known = decoded.get();
        if (known == null) {
            known = new Decoded();
            decoded = new WeakReference<>(known);
        }
        return known;
    }

    private static Member member(ReplicaEntry entry) {
        return RosterCodec.decode(entry).member();
    }

    @Override
    public int count(MemberStatus status) {
        return counts.getOrDefault(status, 0);
    }

    @Override
    public List<Suspicion> suspicions() {
        synchronized (history) {
            List<Suspicion> newestFirst = new ArrayList<>(history.size());
            history.descendingIterator().forEachRemaining(newestFirst::add);
            return newestFirst;
        }
    }

    void addSuspicion(Suspicion suspicion) {
        synchronized (history) {
            if (history.size() == HISTORY) {
                history.removeFirst();
            }
            history.addLast(suspicion);
        }
    }

    /** A suspicion ended: replaces it, if it is still remembered, by one with its outcome. */
    void replaceSuspicion(Suspicion open, Suspicion ended) {
        synchronized (history) {
            List<Suspicion> all = new ArrayList<>(history);
            int index = all.lastIndexOf(open);
            if (index >= 0) {
                all.set(index, ended);
                history.clear();
                history.addAll(all);
            }
        }
    }

    /** How many members are alive or suspect, this node included. */
    public int countPresent() {
        return count(MemberStatus.ALIVE) + count(MemberStatus.SUSPECT);
    }
}
