package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.EntryDigest;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which entries must be sent between two nodes, by comparing what one lists with what the other holds. Of two
 * versions the greater is sent. If the versions are equal, both entries are sent, because only a node that has both can
 * decide which wins. Hashes of keys may collide; then every entry that differs is sent. A version
 * {@linkplain ReplicaPolicy#isAhead from the future} counts as less than any other.
 */
final class EntryDiff {

    private final DigestTree tree;
    private final ReplicaPolicy policy;

    private final boolean withArchive;

    /** For the entries of that tree, with or without those that are archived. */
    EntryDiff(DigestTree tree, ReplicaPolicy policy, boolean withArchive) {
        this.tree = tree;
        this.policy = policy;
        this.withArchive = withArchive;
    }

    long digest(HashPrefix prefix) {
        return tree.digest(prefix, withArchive);
    }

    int size(HashPrefix prefix) {
        return tree.size(prefix, withArchive);
    }

    /** As {@link DigestTree#walk(HashPrefix, ByteString, Predicate)}. */
    boolean walk(HashPrefix prefix, ByteString after, Predicate<ReplicaEntry> visitor) {
        return tree.walk(withArchive ? DigestTree.Scope.ALL : DigestTree.Scope.ACTIVE, prefix, after, visitor);
    }

    /** Whether an entry of this node must be sent to a node that listed what it holds. */
    boolean isMissingAtPeer(ReplicaEntry local, List<EntryDigest> remote) {
        int sameKey = 0;
        boolean superseded = false;
        for (EntryDigest held : remote) {
            if (held.keyHash() == local.keyHash()) {
                if (held.entryHash() == local.hash()) {
                    return false;
                }
                sameKey++;
                superseded |= compare(held.version(), local.version()) > 0;
            }
        }
        return !superseded || sameKey > 1 || size(HashPrefix.ofHash(local.keyHash())) > 1;
    }

    /** Whether this node needs an entry that another node listed. */
    boolean isMissingLocally(EntryDigest remote) {
        List<ReplicaEntry> local = ofHash(remote.keyHash());
        for (ReplicaEntry entry : local) {
            if (entry.hash() == remote.entryHash()) {
                return false;
            }
        }
        return local.size() != 1 || compare(local.get(0).version(), remote.version()) <= 0;
    }

    /** The entries below a prefix that has no more than fit into a leaf. */
    List<EntryDigest> list(HashPrefix prefix) {
        List<EntryDigest> held = new ArrayList<>();
        walk(prefix, ByteString.EMPTY, entry -> {
            held.add(EntryDigest.of(entry));
            return held.size() < DigestTree.MAX_LEAF;
        });
        return held;
    }

    private List<ReplicaEntry> ofHash(long keyHash) {
        List<ReplicaEntry> entries = new ArrayList<>(1);
        walk(HashPrefix.ofHash(keyHash), ByteString.EMPTY, entries::add);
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
