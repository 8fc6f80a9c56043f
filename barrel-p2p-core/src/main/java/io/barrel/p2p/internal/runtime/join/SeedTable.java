package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the last dial of each seed node's address has shown, and which member a seed node is. It is never a source of
 * addresses: those come from a look-up. On the loop.
 */
public final class SeedTable {

    private static final int MAX_ADDRESSES = 1_024;

    private final Supplier<Peer> self;
    private final Roster roster;
    private final LongSupplier millis;
    private final Map<PeerAddress, Entry> entries = new LruMap<>(MAX_ADDRESSES);

    private static final class Entry {

        /** The other node that answered last, which need not advertise this address. */
        private @Nullable NodeId node;

        /** Why the authentication of the last dial failed; null after an answer, and after silence. */
        private @Nullable AuthFailure failure;

        private long failedAt;
        private boolean reached;
    }

    /**
     * Creates an empty table.
     *
     * @param self this node, with its current address
     * @param millis a monotonic clock
     */
    public SeedTable(Supplier<Peer> self, Roster roster, LongSupplier millis) {
        this.self = self;
        this.roster = roster;
        this.millis = millis;
    }

    Peer self() {
        return self.get();
    }

    void onAnswered(Contact seed, NodeId node) {
        Entry entry = entry(seed);
        entry.node = node;
        entry.failure = null;
    }

    void onFailed(Contact seed, DialFailure failure) {
        AuthFailure reason = failure.authentication();
        if (reason == null || reason == AuthFailure.HANDSHAKE_TIMEOUT) {
            clearFailure(seed);
            return;
        }
        Entry entry = entry(seed);
        entry.node = null;
        entry.failure = reason;
        entry.failedAt = millis.getAsLong();
    }

    void clearFailure(Contact seed) {
        find(seed).ifPresent(entry -> entry.failure = null);
    }

    /** A search has ended with this seed node. */
    void onReached(Contact seed) {
        entry(seed).reached = true;
    }

    /**
     * Whether a search has ended with this seed node. One that answered after another does not count: this node has not
     * joined through it, and it may be in another network partition.
     */
    boolean wasReached(Contact seed) {
        return find(seed).filter(entry -> entry.reached).isPresent();
    }

    /** Why the authentication of the last dial failed, if that was within this time; otherwise null. */
    @Nullable
    AuthFailure failure(Contact seed, long withinMillis) {
        return find(seed)
                .filter(entry -> millis.getAsLong() - entry.failedAt < withinMillis)
                .map(entry -> entry.failure)
                .orElse(null);
    }

    /** Whether the seed node has the name or the advertised address of this node, so that no dial is needed to tell. */
    boolean isSelf(Contact seed) {
        return self().node().equals(seed.node()) || self().address().equals(seed.address());
    }

    /** The node that the entry of the seed node names, or else the one that last answered at its address. */
    Optional<NodeId> nameOf(Contact seed) {
        return Optional.ofNullable(seed.node()).or(() -> find(seed).map(entry -> entry.node));
    }

    /**
     * Tells which other live member a seed node is: the one that advertises its address, or else {@link #nameOf}.
     * Visits all members, and keeps their addresses as they are now.
     */
    Function<Contact, Optional<NodeId>> members() {
        Map<PeerAddress, NodeId> advertised = new HashMap<>();
        liveMembers().forEach(member -> advertised.put(member.address(), member.node()));
        return seed -> Optional.ofNullable(advertised.get(seed.address()))
                .or(() -> nameOf(seed))
                .filter(node -> !isSelf(seed) && isLive(node));
    }

    List<Member> liveMembers() {
        return roster.members().stream()
                .filter(member -> member.status().isPresent())
                .toList();
    }

    boolean isLive(NodeId node) {
        return roster.member(node).filter(member -> member.status().isPresent()).isPresent();
    }

    private Optional<Entry> find(Contact seed) {
        return Optional.ofNullable(entries.get(seed.address()));
    }

    private Entry entry(Contact seed) {
        return entries.computeIfAbsent(seed.address(), address -> new Entry());
    }
}
