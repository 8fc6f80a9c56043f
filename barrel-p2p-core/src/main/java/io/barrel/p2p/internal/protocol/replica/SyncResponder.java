package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Branch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Compare;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Difference;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Differences;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Digest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Entries;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.EntryDigest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Leaf;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The responder of anti-entropy: responds to the requests of peers that sync with this node. Stateless; every response
 * is bounded.
 */
final class SyncResponder {

    /** A response includes the next digest as long as it has fewer bytes than this. */
    private static final int MAX_BYTES = 256 << 10;

    /** The size of a listed entry without its version, in bytes. */
    private static final int ENTRY_DIGEST_BYTES = 24;

    private final EntryDiff diff;

    SyncResponder(EntryDiff diff) {

        this.diff = diff;
    }

    Differences respond(Compare compare) {
        List<Difference> differences = new ArrayList<>();
        int compared = 0;
        int bytes = 0;
        for (Digest digest : compare.digests()) {
            if (bytes >= MAX_BYTES) {
                break;
            }
            compared++;
            if (diff.digest(digest.prefix()) != digest.digest()) {
                Difference difference = differenceAt(digest.prefix());
                differences.add(difference);
                bytes += bytes(difference);
            }
        }
        return new Differences(compare.session(), compared, differences);
    }

    private Difference differenceAt(HashPrefix prefix) {
        if (diff.size(prefix) <= DigestTree.MAX_LEAF) {
            return new Leaf(prefix, diff.list(prefix));
        }
        List<Long> children = new ArrayList<>(HashPrefix.FANOUT);
        for (int i = 0; i < HashPrefix.FANOUT; i++) {
            children.add(diff.digest(prefix.child(i)));
        }
        return new Branch(prefix, children);
    }

    private static int bytes(Difference difference) {
        if (difference instanceof Leaf leaf) {
            return leaf.held().stream()
                    .mapToInt(held -> ENTRY_DIGEST_BYTES + held.version().size())
                    .sum();
        }
        return HashPrefix.FANOUT * Long.BYTES;
    }

    Entries respond(Fetch fetch, Predicate<ReplicaEntry> withheld) {
        EntryChunk chunk = EntryChunk.collect(diff, fetch.ranges(), fetch.after(), withheld);
        List<Long> wanted = new ArrayList<>();
        fetch.ranges().subList(0, chunk.finished()).forEach(range -> {
            for (EntryDigest held : range.have()) {
                if (diff.isMissingLocally(held)) {
                    wanted.add(held.keyHash());
                }
            }
        });
        return new Entries(fetch.session(), chunk.entries(), wanted, chunk.finished(), chunk.after());
    }
}
