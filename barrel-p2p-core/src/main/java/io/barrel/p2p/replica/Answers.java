package io.barrel.p2p.replica;

import io.barrel.p2p.replica.ReplicaMessage.Branch;
import io.barrel.p2p.replica.ReplicaMessage.Compare;
import io.barrel.p2p.replica.ReplicaMessage.Difference;
import io.barrel.p2p.replica.ReplicaMessage.Differences;
import io.barrel.p2p.replica.ReplicaMessage.Digest;
import io.barrel.p2p.replica.ReplicaMessage.Entries;
import io.barrel.p2p.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.replica.ReplicaMessage.Held;
import io.barrel.p2p.replica.ReplicaMessage.Leaf;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The responder of anti-entropy: responds to the requests of peers that sync with this node. Stateless; every response
 * is bounded.
 */
final class Answers {

    /** A response includes the next digest as long as it has fewer bytes than this. */
    private static final int MAX_BYTES = 256 << 10;

    /** The size of a listed entry without its version, in bytes. */
    private static final int HELD_BYTES = 24;

    private final Differing differing;

    Answers(Differing differing) {

        this.differing = differing;
    }

    Differences to(Compare compare) {
        List<Difference> differences = new ArrayList<>();
        int compared = 0;
        int bytes = 0;
        for (Digest digest : compare.digests()) {
            if (bytes >= MAX_BYTES) {
                break;
            }
            compared++;
            if (differing.digest(digest.prefix()) != digest.digest()) {
                Difference difference = below(digest.prefix());
                differences.add(difference);
                bytes += bytes(difference);
            }
        }
        return new Differences(compare.session(), compared, differences);
    }

    private Difference below(Prefix prefix) {
        if (differing.size(prefix) <= DigestTree.MAX_LEAF) {
            return new Leaf(prefix, differing.list(prefix));
        }
        List<Long> children = new ArrayList<>(Prefix.FANOUT);
        for (int i = 0; i < Prefix.FANOUT; i++) {
            children.add(differing.digest(prefix.child(i)));
        }
        return new Branch(prefix, children);
    }

    private static int bytes(Difference difference) {
        if (difference instanceof Leaf leaf) {
            return leaf.held().stream()
                    .mapToInt(held -> HELD_BYTES + held.version().size())
                    .sum();
        }
        return Prefix.FANOUT * Long.BYTES;
    }

    Entries to(Fetch fetch, Predicate<ReplicaEntry> withheld) {
        Chunk chunk = Chunk.collect(differing, fetch.ranges(), fetch.after(), withheld);
        List<Long> wanted = new ArrayList<>();
        fetch.ranges().subList(0, chunk.finished()).forEach(range -> {
            for (Held held : range.have()) {
                if (differing.isWanted(held)) {
                    wanted.add(held.keyHash());
                }
            }
        });
        return new Entries(fetch.session(), chunk.entries(), wanted, chunk.finished(), chunk.after());
    }
}
