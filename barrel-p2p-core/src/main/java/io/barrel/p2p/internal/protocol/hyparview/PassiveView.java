package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.base.clock.Backoff;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The passive view of HyParView: a bounded set of inactive peers, each with when it was last seen, how often it failed
 * or refused, and its backoff. The map is used to find a peer and the list to choose one. Only the list is iterated,
 * so that the behaviour is deterministic.
 */
final class PassiveView {

    /** The max backoff after failures (docs/contributing/protocol.md, section 5.6). */
    static final long MAX_BACKOFF_MILLIS = 300_000;

    /** The max backoff after refusals: a full peer may have a free slot again soon. */
    static final long MAX_REFUSAL_MILLIS = 60_000;

    /**
     * Candidates that are compared when one is promoted: enough for a choice, few enough that nodes choose different
     * peers.
     */
    private static final int SAMPLE_SIZE = 3;

    private final HyParViewConfig config;
    private final RandomGenerator random;
    private final Map<NodeId, Entry> byNode = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();

    PassiveView(HyParViewConfig config, RandomGenerator random) {
        this.config = config;
        this.random = random;
    }

    private static final class Entry {

        private Peer peer;
        private int index;
        private long lastSeen;
        private int failures;
        private int refusals;
        private long failedUntil = Long.MIN_VALUE;
        private long refusedUntil = Long.MIN_VALUE;
        private long minBackoffUntil = Long.MIN_VALUE;

        private Entry(Peer peer) {
            this.peer = peer;
        }

        private long usableAt(boolean ignoreRefusals) {
            return Math.max(failedUntil, ignoreRefusals ? minBackoffUntil : refusedUntil);
        }
    }

    int size() {
        return entries.size();
    }

    boolean contains(NodeId node) {
        return byNode.containsKey(node);
    }

    /**
     * Another node mentioned this peer. That does not make it more reachable: the known address is replaced only if it
     * has failed, and no waiting time ends.
     *
     * @param evictFirst nodes that are removed first when the view is full
     */
    void onMentioned(Peer peer, long now, Set<NodeId> evictFirst) {
        Entry entry = byNode.get(peer.node());
        if (entry == null) {
            entry = insert(peer, now, evictFirst);
        } else if (entry.failures > 0) {
            entry.peer = peer;
        }
        if (entry != null) {
            entry.lastSeen = now;
        }
    }

    /** The peer itself was seen at this address: adds it. */
    void add(Peer peer, long now) {
        onMentioned(peer, now, Set.of());
        onLinked(peer, now);
    }

    /** A link to the peer is up: if it is known here, its failures are reset. */
    void onLinked(Peer peer, long now) {
        Entry entry = byNode.get(peer.node());
        if (entry != null) {
            entry.peer = peer;
            entry.lastSeen = now;
            entry.failures = 0;
            entry.failedUntil = Long.MIN_VALUE;
        }
    }

    /**
     * The peer could not be linked to, or its link failed. It is not tried for a while, longer each time.
     *
     * @param evict whether another peer may be removed to remember this one
     * @return whether it has failed too often and is forgotten
     */
    boolean recordFailure(Peer peer, long now, boolean evict) {
        Entry entry = byNode.get(peer.node());
        if (entry == null) {
            if (!evict && entries.size() >= config.passiveSize()) {
                return false;
            }
            entry = insert(peer, now, Set.of());
            if (entry == null) {
                return false;
            }
            entry.lastSeen = now;
        }
        entry.failures++;
        entry.failedUntil = now + backoff(entry.failures, MAX_BACKOFF_MILLIS);
        if (entry.failures >= config.maxFailCount()) {
            remove(entry);
            return true;
        }
        return false;
    }

    /** The peer is healthy, but refused or evicted this node: others are tried first. */
    void recordRefusal(NodeId node, long now) {
        Entry entry = byNode.get(node);
        if (entry != null) {
            entry.refusals++;
            long wait = backoff(entry.refusals, MAX_REFUSAL_MILLIS);
            entry.refusedUntil = now + wait / 2 + random.nextLong(wait / 2 + 1);
            long minBackoff = Math.min(wait, config.baseBackoff().toMillis());
            entry.minBackoffUntil = now + minBackoff / 4 + random.nextLong(minBackoff / 2 + 1);
        }
    }

    /** The overlay changed, so peers that were full may have a free slot now. */
    void resetRefusals() {
        for (Entry entry : entries) {
            entry.refusals = 0;
            entry.refusedUntil = entry.minBackoffUntil;
        }
    }

    private long backoff(int times, long max) {
        return new Backoff(config.baseBackoff().toMillis(), max).delay(times - 1);
    }

    /**
     * The next peer to promote: of three chosen at random the one with the fewest failures, then the most recently
     * seen.
     *
     * @param excluded peers to skip
     * @param ignoreRefusals whether peers that refused are asked again after a short wait, because they must accept
     */
    @Nullable
    Peer candidate(long now, Predicate<NodeId> excluded, boolean ignoreRefusals) {
        List<Entry> usable = null;
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            if (entry.usableAt(ignoreRefusals) <= now && !excluded.test(entry.peer.node())) {
                if (usable == null) {
                    usable = new ArrayList<>(entries.size());
                }
                usable.add(entry);
            }
        }
        if (usable == null) {
            return null;
        }
        Entry best = usable.get(0);
        int drawn = Math.min(SAMPLE_SIZE, usable.size());
        for (int i = 0; i < drawn; i++) {
            Entry entry = draw(usable, i);
            if (i == 0 || isBetter(entry, best)) {
                best = entry;
            }
        }
        return best.peer;
    }

    /** When the first peer may be asked; {@link Long#MAX_VALUE} if there is none. */
    long nextUsable(boolean ignoreRefusals) {
        long next = Long.MAX_VALUE;
        for (Entry entry : entries) {
            next = Math.min(next, entry.usableAt(ignoreRefusals));
        }
        return next;
    }

    private static boolean isBetter(Entry one, Entry other) {
        return one.failures != other.failures ? one.failures < other.failures : one.lastSeen > other.lastSeen;
    }

    /** Up to {@code count} random peers, without those that failed recently. */
    List<Peer> sample(int count, NodeId except) {
        List<Entry> offered = new ArrayList<>(entries.size());
        for (Entry entry : entries) {
            if (entry.failures == 0 && !entry.peer.node().equals(except)) {
                offered.add(entry);
            }
        }
        List<Peer> sample = new ArrayList<>(count);
        for (int i = 0; i < Math.min(count, offered.size()); i++) {
            sample.add(draw(offered, i).peer);
        }
        return sample;
    }

    /** One step of a Fisher-Yates shuffle: a random element of {@code from} onwards, moved to {@code from}. */
    private Entry draw(List<Entry> list, int from) {
        Collections.swap(list, from, from + random.nextInt(list.size() - from));
        return list.get(from);
    }

    private @Nullable Entry insert(Peer peer, long now, Set<NodeId> evictFirst) {
        if (config.passiveSize() == 0) {
            return null;
        }
        if (entries.size() >= config.passiveSize()) {
            remove(victim(now, evictFirst));
        }
        Entry entry = new Entry(peer);
        entry.index = entries.size();
        entries.add(entry);
        byNode.put(peer.node(), entry);
        return entry;
    }

    /**
     * The entry to evict from a full view: one not seen for passive-max-age, else one of {@code evictFirst}, else any.
     */
    private Entry victim(long now, Set<NodeId> evictFirst) {
        Entry oldest = entries.get(0);
        for (Entry entry : entries) {
            if (entry.lastSeen < oldest.lastSeen) {
                oldest = entry;
            }
        }
        if (now - oldest.lastSeen >= config.passiveMaxAge().toMillis()) {
            return oldest;
        }
        Entry preferred = null;
        for (NodeId node : evictFirst) {
            Entry entry = byNode.get(node);
            if (entry != null && (preferred == null || entry.index < preferred.index)) {
                preferred = entry;
            }
        }
        return preferred != null ? preferred : entries.get(random.nextInt(entries.size()));
    }

    void remove(NodeId node) {
        Entry entry = byNode.get(node);
        if (entry != null) {
            remove(entry);
        }
    }

    private void remove(Entry entry) {
        byNode.remove(entry.peer.node());
        Entry last = entries.remove(entries.size() - 1);
        if (last != entry) {
            entries.set(entry.index, last);
            last.index = entry.index;
        }
    }

    void clear() {
        byNode.clear();
        entries.clear();
    }

    List<ViewState.Passive> snapshot() {
        return entries.stream()
                .sorted(Comparator.comparingLong((Entry entry) -> entry.lastSeen)
                        .reversed())
                .map(entry -> new ViewState.Passive(entry.peer, entry.lastSeen, entry.failures))
                .toList();
    }
}
