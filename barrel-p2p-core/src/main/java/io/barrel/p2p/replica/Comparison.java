package io.barrel.p2p.replica;

import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.replica.ReplicaMessage.Branch;
import io.barrel.p2p.replica.ReplicaMessage.Compare;
import io.barrel.p2p.replica.ReplicaMessage.Difference;
import io.barrel.p2p.replica.ReplicaMessage.Differences;
import io.barrel.p2p.replica.ReplicaMessage.Digest;
import io.barrel.p2p.replica.ReplicaMessage.Entries;
import io.barrel.p2p.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.replica.ReplicaMessage.Held;
import io.barrel.p2p.replica.ReplicaMessage.Leaf;
import io.barrel.p2p.replica.ReplicaMessage.Push;
import io.barrel.p2p.replica.ReplicaMessage.Range;
import io.barrel.p2p.shaded.protobuf.ByteString;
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
final class Comparison {

    /** Max requests. The rest is left to the next sync session; entries that arrived are kept. */
    static final int MAX_REQUESTS = 16_384;

    /** Max digests of a request. */
    static final int MAX_DIGESTS = 64;

    /** A request to fetch includes the next range as long as it lists fewer entries than this. */
    private static final int MAX_LISTED = 512;

    private final Differing differing;
    private final NodeId peer;
    private final long session;
    private final Deque<Prefix> toCompare = new ArrayDeque<>();
    private final Deque<Range> toFetch = new ArrayDeque<>();
    private final Deque<Range> toPush = new ArrayDeque<>();
    private final Set<ReplicaEntry> removals = new LinkedHashSet<>();
    private boolean toFlush;
    private ByteString fetchAfter = ByteString.EMPTY;
    private ByteString pushAfter = ByteString.EMPTY;
    private @Nullable ReplicaMessage asked;
    private int requests;

    Comparison(Differing differing, NodeId peer, long session) {
        this.differing = differing;
        this.peer = peer;
        this.session = session;
        toCompare.push(Prefix.ROOT);
    }

    NodeId peer() {
        return peer;
    }

    /** Whether a message of a peer is the response to the outstanding request. */
    boolean isAnswer(NodeId from, ReplicaMessage message) {
        return from.equals(peer)
                && message.session() == session
                && ((asked instanceof Compare && message instanceof Differences)
                        || (asked instanceof Fetch && message instanceof Entries)
                        || (asked instanceof Push && message instanceof ReplicaMessage.Pushed)
                        || (asked instanceof ReplicaMessage.Flush && message instanceof ReplicaMessage.Flushed));
    }

    /** Whether it ended before everything was compared. */
    boolean isExhausted() {
        return requests > MAX_REQUESTS;
    }

    /** Has the peer confirm, with the last request, that it has stored what it got. */
    void flushAtEnd() {
        toFlush = true;
    }

    /** Pushes removals that the digests do not show. At most as many as the last response had entries. */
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
            asked = null;
            return null;
        }
        asked = nextPush(withheld);
        if (asked == null) {
            asked = toFetch.isEmpty() ? nextCompare() : nextFetch();
        }
        if (asked == null && toFlush) {
            toFlush = false;
            asked = new ReplicaMessage.Flush(session);
        }
        return asked;
    }

    private @Nullable Push nextPush(Predicate<ReplicaEntry> withheld) {
        if (!removals.isEmpty()) {
            Push push = new Push(session, List.copyOf(removals));
            removals.clear();
            return push;
        }
        while (!toPush.isEmpty()) {
            List<Range> ranges = first(toPush, Chunk.MAX_RANGES, Integer.MAX_VALUE);
            Chunk chunk = Chunk.collect(differing, ranges, pushAfter, withheld);
            drop(toPush, chunk.finished());
            pushAfter = chunk.after();
            if (!chunk.entries().isEmpty()) {
                return new Push(session, chunk.entries());
            }
        }
        return null;
    }

    private Fetch nextFetch() {
        return new Fetch(session, first(toFetch, Chunk.MAX_RANGES, MAX_LISTED), fetchAfter);
    }

    private @Nullable Compare nextCompare() {
        List<Digest> digests = new ArrayList<>();
        while (digests.size() < MAX_DIGESTS && !toCompare.isEmpty()) {
            Prefix prefix = toCompare.pop();
            digests.add(new Digest(prefix, differing.digest(prefix)));
        }
        return digests.isEmpty() ? null : new Compare(session, digests);
    }

    private static List<Range> first(Deque<Range> ranges, int most, int mostListed) {
        List<Range> first = new ArrayList<>();
        int listed = 0;
        for (Range range : ranges) {
            if (first.size() == most || listed >= mostListed) {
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
     * @return how many parts of the response are invalid; negative if all of it is, and the sync session must end
     */
    int take(Differences answer) {
        List<Digest> digests = ((Compare) unanswered()).digests();
        if (answer.compared() < 1 || answer.compared() > digests.size()) {
            return -1;
        }
        for (int i = digests.size() - 1; i >= answer.compared(); i--) {
            toCompare.push(digests.get(i).prefix());
        }
        Set<Prefix> open = new HashSet<>();
        digests.subList(0, answer.compared()).forEach(digest -> open.add(digest.prefix()));
        int nonsense = 0;
        for (Difference difference : answer.differences()) {
            if (!open.remove(difference.prefix())) {
                nonsense++;
            } else if (difference instanceof Branch branch) {
                nonsense += descend(branch);
            } else if (difference instanceof Leaf leaf) {
                nonsense += settle(leaf);
            } else {
                throw new UnhandledCaseException(difference);
            }
        }
        return nonsense;
    }

    private int descend(Branch branch) {
        if (branch.prefix().depth() == Prefix.MAX_DEPTH || branch.children().size() != Prefix.FANOUT) {
            return 1;
        }
        for (int i = 0; i < Prefix.FANOUT; i++) {
            Prefix child = branch.prefix().child(i);
            if (differing.digest(child) != branch.children().get(i)) {
                if (differing.size(child) > DigestTree.MAX_LEAF) {
                    toCompare.push(child);
                } else {
                    toFetch.add(new Range(child, differing.list(child)));
                }
            }
        }
        return 0;
    }

    /** The other node holds few entries below a prefix and has listed them, so all differences are known. */
    private int settle(Leaf leaf) {
        int nonsense = 0;
        for (Held held : leaf.held()) {
            if (!leaf.prefix().contains(held.keyHash())) {
                nonsense++;
            } else if (differing.isWanted(held)) {
                // This node's version is not listed: if it must be sent, it is pushed below, and must not be wanted as
                // well.
                toFetch.add(new Range(Prefix.ofHash(held.keyHash()), List.of()));
            }
        }
        boolean nothingToPush =
                differing.walk(leaf.prefix(), ByteString.EMPTY, entry -> !differing.isLacking(entry, leaf.held()));
        if (!nothingToPush) {
            toPush.add(new Range(leaf.prefix(), leaf.held()));
        }
        return nonsense;
    }

    /**
     * Handles the response to a request to fetch. The caller merges the entries.
     *
     * @return as for {@link #take(Differences)}
     */
    int take(Entries answer) {
        List<Range> ranges = ((Fetch) unanswered()).ranges();
        boolean progress = answer.finished() > 0 || isBehind(answer.after(), fetchAfter);
        if (answer.finished() < 0 || answer.finished() > ranges.size() || !progress) {
            return -1;
        }
        int nonsense = 0;
        for (long keyHash : new LinkedHashSet<>(answer.wanted())) {
            if (isListed(keyHash, ranges)) {
                toPush.add(new Range(Prefix.ofHash(keyHash), List.of()));
            } else {
                nonsense++;
            }
        }
        drop(toFetch, answer.finished());
        fetchAfter = answer.finished() == ranges.size() ? ByteString.EMPTY : answer.after();
        return nonsense;
    }

    private static boolean isBehind(ByteString key, ByteString other) {
        if (key.isEmpty() || other.isEmpty()) {
            return !key.isEmpty();
        }
        int byHash = Long.compareUnsigned(Hashes.ofKey(key), Hashes.ofKey(other));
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

    /** Whether an entry was requested. */
    boolean isAskedFor(ReplicaEntry entry) {
        return ((Fetch) unanswered())
                .ranges().stream().anyMatch(range -> range.prefix().contains(entry.keyHash()));
    }

    private ReplicaMessage unanswered() {
        if (asked == null) {
            throw new IllegalStateException("nothing was asked");
        }
        return asked;
    }
}
