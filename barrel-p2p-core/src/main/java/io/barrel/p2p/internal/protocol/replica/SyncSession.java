package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Branch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Compare;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Difference;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Differences;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Digest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Entries;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.EntryDigest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Leaf;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Push;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Range;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An anti-entropy session that this node initiates: what is still to be compared, fetched and pushed, and the one
 * outstanding request. It walks the digest tree depth first, and fetches and pushes before it compares more, so it
 * holds at most 16 times as many prefixes as one request has, which is 1,024. It descends only where this node itself
 * holds more entries than a leaf, whatever the peer claims.
 */
final class SyncSession {

    /** Max requests. The rest is left to the next sync session; entries that arrived are kept. */
    static final int MAX_REQUESTS = 16_384;

    /** Max digests of a request. */
    static final int MAX_DIGESTS = 64;

    /** A request to fetch includes the next range as long as it lists fewer entries than this. */
    private static final int MAX_LISTED = 512;

    private final EntryDiff diff;
    private final NodeId peer;
    private final long id;
    private final Deque<HashPrefix> toCompare = new ArrayDeque<>();
    private final Deque<Range> toFetch = new ArrayDeque<>();
    private final Deque<Range> toPush = new ArrayDeque<>();
    private final Set<ReplicaEntry> removals = new LinkedHashSet<>();
    private boolean toFlush;
    private ByteString fetchAfter = ByteString.EMPTY;
    private ByteString pushAfter = ByteString.EMPTY;
    private @Nullable ReplicaMessage pendingRequest;
    private int requests;

    SyncSession(EntryDiff diff, NodeId peer, long id) {
        this.diff = diff;
        this.peer = peer;
        this.id = id;
        toCompare.push(HashPrefix.ROOT);
    }

    NodeId peer() {
        return peer;
    }

    /** Whether a message of a peer is the response to the outstanding request. */
    boolean isResponse(NodeId from, ReplicaMessage message) {
        return from.equals(peer)
                && message.session() == id
                && ((pendingRequest instanceof Compare && message instanceof Differences)
                        || (pendingRequest instanceof Fetch && message instanceof Entries)
                        || (pendingRequest instanceof Push && message instanceof ReplicaMessage.Pushed)
                        || (pendingRequest instanceof ReplicaMessage.Flush
                                && message instanceof ReplicaMessage.Flushed));
    }

    /** Whether it ended before everything was compared. */
    boolean isExhausted() {
        return requests > MAX_REQUESTS;
    }

    boolean hasMoreToFetch() {
        return !toFetch.isEmpty();
    }

    /** Has the peer confirm, with the last request, that it has stored what it got. */
    void flushAtEnd() {
        toFlush = true;
    }

    /** Pushes removals that the digests do not show. At most as many as two responses had entries. */
    void push(List<ReplicaEntry> archived) {
        removals.addAll(archived);
    }

    /**
     * The next request; null if there is none.
     *
     * @param withheld whether an entry that the other node lacks is not to be pushed all the same
     */
    @Nullable
    ReplicaMessage next(Predicate<ReplicaEntry> withheld) {
        if (++requests > MAX_REQUESTS) {
            pendingRequest = null;
            return null;
        }
        pendingRequest = nextPush(withheld);
        if (pendingRequest == null) {
            pendingRequest = toFetch.isEmpty() ? nextCompare() : nextFetch();
        }
        if (pendingRequest == null && toFlush) {
            toFlush = false;
            pendingRequest = new ReplicaMessage.Flush(id);
        }
        return pendingRequest;
    }

    private @Nullable Push nextPush(Predicate<ReplicaEntry> withheld) {
        if (!removals.isEmpty()) {
            List<ReplicaEntry> chunk =
                    removals.stream().limit(EntryChunk.MAX_ENTRIES).toList();
            chunk.forEach(removals::remove);
            return new Push(id, chunk);
        }
        while (!toPush.isEmpty()) {
            List<Range> ranges = first(toPush, EntryChunk.MAX_RANGES, Integer.MAX_VALUE);
            EntryChunk chunk = EntryChunk.collect(diff, ranges, pushAfter, withheld);
            drop(toPush, chunk.finished());
            pushAfter = chunk.after();
            if (!chunk.entries().isEmpty()) {
                return new Push(id, chunk.entries());
            }
        }
        return null;
    }

    private Fetch nextFetch() {
        return new Fetch(id, first(toFetch, EntryChunk.MAX_RANGES, MAX_LISTED), fetchAfter);
    }

    private @Nullable Compare nextCompare() {
        List<Digest> digests = new ArrayList<>();
        while (digests.size() < MAX_DIGESTS && !toCompare.isEmpty()) {
            HashPrefix prefix = toCompare.pop();
            digests.add(new Digest(prefix, diff.digest(prefix)));
        }
        return digests.isEmpty() ? null : new Compare(id, digests);
    }

    private static List<Range> first(Deque<Range> ranges, int max, int maxListed) {
        List<Range> first = new ArrayList<>();
        int listed = 0;
        for (Range range : ranges) {
            if (first.size() == max || listed >= maxListed) {
                break;
            }
            first.add(range);
            listed += range.have().size();
        }
        return first;
    }

    private static void drop(Deque<Range> ranges, int count) {
        for (int i = 0; i < count; i++) {
            ranges.remove();
        }
    }

    /**
     * Handles the response to a request to compare.
     *
     * @return false if it is invalid as a whole, and the session must end; invalid parts are ignored
     */
    boolean onResponse(Differences response) {
        List<Digest> digests = ((Compare) requirePendingRequest()).digests();
        if (response.compared() < 1 || response.compared() > digests.size()) {
            return false;
        }
        for (int i = digests.size() - 1; i >= response.compared(); i--) {
            toCompare.push(digests.get(i).prefix());
        }
        Set<HashPrefix> open = new HashSet<>();
        digests.subList(0, response.compared()).forEach(digest -> open.add(digest.prefix()));
        for (Difference difference : response.differences()) {
            if (!open.remove(difference.prefix())) {
                continue;
            }
            if (difference instanceof Branch branch) {
                descend(branch);
            } else if (difference instanceof Leaf leaf) {
                diffLeaf(leaf);
            } else {
                throw new UnhandledCaseException(difference);
            }
        }
        return true;
    }

    private void descend(Branch branch) {
        if (branch.prefix().depth() == HashPrefix.MAX_DEPTH || branch.children().size() != HashPrefix.FANOUT) {
            return;
        }
        for (int i = 0; i < HashPrefix.FANOUT; i++) {
            HashPrefix child = branch.prefix().child(i);
            if (diff.digest(child) != branch.children().get(i)) {
                if (diff.size(child) > DigestTree.MAX_LEAF) {
                    toCompare.push(child);
                } else {
                    toFetch.add(new Range(child, diff.list(child)));
                }
            }
        }
    }

    /** The other node holds few entries below a prefix and has listed them, so all differences are known. */
    private void diffLeaf(Leaf leaf) {
        for (EntryDigest held : leaf.held()) {
            if (leaf.prefix().contains(held.keyHash()) && diff.isMissingLocally(held)) {
                // This node's version is not listed: if it must be sent, it is pushed below, and must not be wanted as
                // well.
                toFetch.add(new Range(HashPrefix.ofHash(held.keyHash()), List.of()));
            }
        }
        boolean nothingToPush =
                diff.walk(leaf.prefix(), ByteString.EMPTY, entry -> !diff.isMissingAtPeer(entry, leaf.held()));
        if (!nothingToPush) {
            toPush.add(new Range(leaf.prefix(), leaf.held()));
        }
    }

    /**
     * Handles the response to a request to fetch. The caller merges the entries.
     *
     * @return as for {@link #onResponse(Differences)}
     */
    boolean onResponse(Entries response) {
        List<Range> ranges = ((Fetch) requirePendingRequest()).ranges();
        boolean progress = response.finished() > 0 || isAfter(response.after(), fetchAfter);
        if (response.finished() < 0 || response.finished() > ranges.size() || !progress) {
            return false;
        }
        for (long keyHash : new LinkedHashSet<>(response.wanted())) {
            if (isListed(keyHash, ranges)) {
                toPush.add(new Range(HashPrefix.ofHash(keyHash), List.of()));
            }
        }
        drop(toFetch, response.finished());
        fetchAfter = response.finished() == ranges.size() ? ByteString.EMPTY : response.after();
        return true;
    }

    private static boolean isAfter(ByteString key, ByteString other) {
        if (key.isEmpty() || other.isEmpty()) {
            return !key.isEmpty();
        }
        int byHash = Long.compareUnsigned(EntryHashes.ofKey(key), EntryHashes.ofKey(other));
        return byHash > 0
                || (byHash == 0
                        && ByteString.unsignedLexicographicalComparator().compare(key, other) > 0);
    }

    private static boolean isListed(long keyHash, List<Range> ranges) {
        for (Range range : ranges) {
            if (range.prefix().contains(keyHash)) {
                return range.have().stream().anyMatch(held -> held.keyHash() == keyHash);
            }
        }
        return false;
    }

    /**
     * Pushes the local entries that are newer than the received ones. The peer takes them for entries from the future,
     * and reports that only if they are pushed.
     */
    void pushNewerThan(List<ReplicaEntry> received) {
        for (ReplicaEntry entry : received) {
            HashPrefix key = HashPrefix.ofHash(entry.keyHash());
            if (!diff.walk(key, ByteString.EMPTY, local -> !DurableEntryTable.isOlder(entry, local))) {
                toPush.add(new Range(key, List.of()));
            }
        }
    }

    /** The keys of the last push that the peer has refused. */
    List<ByteString> refusedKeys(ReplicaMessage.Pushed response) {
        List<ReplicaEntry> pushed = ((Push) requirePendingRequest()).entries();
        return response.refused().stream()
                .filter(position -> position >= 0 && position < pushed.size())
                .map(position -> pushed.get(position).key())
                .toList();
    }

    /** Whether an entry was requested. */
    boolean wasRequested(ReplicaEntry entry) {
        for (Range range : ((Fetch) requirePendingRequest()).ranges()) {
            if (range.prefix().contains(entry.keyHash())) {
                return true;
            }
        }
        return false;
    }

    private ReplicaMessage requirePendingRequest() {
        if (pendingRequest == null) {
            throw new IllegalStateException("nothing was asked");
        }
        return pendingRequest;
    }
}
