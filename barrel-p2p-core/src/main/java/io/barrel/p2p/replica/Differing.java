package io.barrel.p2p.replica;

import io.barrel.p2p.replica.ReplicaMessage.Held;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which entries must be sent between two nodes, by comparing what one lists with what the other holds. Of two
 * versions the greater is sent. If the versions are equal, both entries are sent, because only a node that has both can
 * decide which wins. Hashes of keys may collide; then every entry that differs is sent. A version
 * {@linkplain ReplicaPolicy#isAhead from the future} counts as less than any other.
 */
final class Differing {

    private final DigestTree tree;
    private final ReplicaPolicy policy;

    private final boolean withArchive;

    /** For the entries of that tree, with or without those that are archived. */
    Differing(DigestTree tree, ReplicaPolicy policy, boolean withArchive) {
        this.tree = tree;
        this.policy = policy;
        this.withArchive = withArchive;
    }

    long digest(Prefix prefix) {
        return tree.digest(prefix, withArchive);
    }

    int size(Prefix prefix) {
        return tree.size(prefix, withArchive);
    }

    /** As {@link DigestTree#walk(Prefix, ByteString, Predicate)}. */
    boolean walk(Prefix prefix, ByteString after, Predicate<ReplicaEntry> visitor) {
        return tree.walk(withArchive ? DigestTree.Scope.ALL : DigestTree.Scope.ACTIVE, prefix, after, visitor);
    }

    /** Whether an entry of this node must be sent to a node that listed what it holds. */
    boolean isLacking(ReplicaEntry own, List<Held> theirs) {
        int sameKey = 0;
        boolean superseded = false;
        for (Held held : theirs) {
            if (held.keyHash() == own.keyHash()) {
                if (held.entryHash() == own.hash()) {
                    return false;
                }
                sameKey++;
                superseded |= compare(held.version(), own.version()) > 0;
            }
        }
        return !superseded || sameKey > 1 || size(Prefix.ofHash(own.keyHash())) > 1;
    }

    /** Whether this node needs an entry that another node listed. */
    boolean isWanted(Held theirs) {
        List<ReplicaEntry> own = ofHash(theirs.keyHash());
        for (ReplicaEntry entry : own) {
            if (entry.hash() == theirs.entryHash()) {
                return false;
            }
        }
        return own.size() != 1 || compare(own.get(0).version(), theirs.version()) <= 0;
    }

    /** The entries below a prefix that has no more than fit into a leaf. */
    List<Held> list(Prefix prefix) {
        List<Held> held = new ArrayList<>();
        walk(prefix, ByteString.EMPTY, entry -> {
            held.add(Held.of(entry));
            return held.size() < DigestTree.MAX_LEAF;
        });
        return held;
    }

    private List<ReplicaEntry> ofHash(long keyHash) {
        List<ReplicaEntry> entries = new ArrayList<>(1);
        walk(Prefix.ofHash(keyHash), ByteString.EMPTY, entries::add);
        return entries;
    }

    private int compare(ByteString a, ByteString b) {
        boolean ahead = policy.isAhead(a);
        if (ahead != policy.isAhead(b)) {
            return ahead ? -1 : 1;
        }
        return ByteString.unsignedLexicographicalComparator().compare(a, b);
    }
}
