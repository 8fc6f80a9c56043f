package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.internal.protocol.handshake.NodeIdentity;
import io.barrel.p2p.internal.protocol.handshake.RevocationCheck;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.revocation.Revocation;
import io.barrel.p2p.revocation.Revocation.Effect;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The revocations that a node holds, and the names and keys that they bar on it. Those that the node issued itself and
 * those of its revokers count, unless an operator lifted them. It never bars the node itself. No I/O. Any thread may
 * call it: its monitor guards the revocations, and reading whether a name is barred takes no lock.
 */
public final class RevocationRegistry implements RevocationCheck {

    private static final Comparator<Revocation> NEWEST_FIRST = Comparator.comparing(Revocation::issuedAt)
            .reversed()
            .thenComparing(Revocation::node)
            .thenComparing(Revocation::issuerKey);

    private final NodeId self;
    private final String cluster;
    private final Set<String> revokers;
    private final Map<ByteString, StoredRevocation> held = new LinkedHashMap<>();
    private long changes;
    private volatile DenyList denyList = new DenyList(Set.of(), Set.of(), 0);

    /** The barred names and keys, and the number of revocations in force. */
    private record DenyList(Set<NodeId> nodes, Set<String> keys, int inForce) {}

    /**
     * Creates an empty registry.
     *
     * @param self this node
     * @param cluster the name of the cluster, for which revocations are signed
     * @param revokers fingerprints of the keys whose revocations count here, in addition to those that this node issues
     */
    public RevocationRegistry(NodeId self, String cluster, Collection<String> revokers) {
        this.self = self;
        this.cluster = cluster;
        this.revokers = Set.copyOf(revokers);
    }

    @Override
    public boolean isNodeRevoked(NodeId node) {
        return denyList.nodes().contains(node);
    }

    @Override
    public boolean isKeyRevoked(PublicKey key) {
        Set<String> keys = denyList.keys();
        return !keys.isEmpty() && keys.contains(key.fingerprint());
    }

    /** How many revocations are in force here. */
    public int inForce() {
        return denyList.inForce();
    }

    /** All revocations, newest first. */
    public List<Revocation> all() {
        List<Revocation> all = new ArrayList<>();
        held().forEach(revocation -> all.add(revocation.signed().toRevocation(effect(revocation))));
        all.sort(NEWEST_FIRST);
        return all;
    }

    /** The name of the cluster. */
    public String cluster() {
        return cluster;
    }

    synchronized int size() {
        return held.size();
    }

    /** How often it has changed since it was restored: if the number is the same, so is the content. */
    public synchronized long changes() {
        return changes;
    }

    synchronized List<StoredRevocation> held() {
        return List.copyOf(held.values());
    }

    /** Restores the revocations from before the last stop. */
    synchronized void restore(Collection<StoredRevocation> stored) {
        stored.forEach(revocation -> held.put(
                RevocationCodec.key(
                        revocation.signed().issuerKey(), revocation.signed().node()),
                revocation));
        denyList = buildDenyList();
    }

    /** Entries of the revocations that count here, for a new replica. */
    synchronized List<ReplicaEntry> entries() {
        return held.values().stream()
                .filter(this::isHonoured)
                .map(revocation -> RevocationCodec.encode(revocation.signed()))
                .toList();
    }

    /** Whether entries with that key count here: the issuer is a revoker, or this node issued the held one itself. */
    boolean honours(ByteString key) {
        if (revokers.contains(RevocationCodec.issuerKey(key).fingerprint())) {
            return true;
        }
        synchronized (this) {
            StoredRevocation revocation = held.get(key);
            return revocation != null && revocation.local();
        }
    }

    private boolean isHonoured(StoredRevocation revocation) {
        return revocation.local()
                || revokers.contains(revocation.signed().issuerKey().fingerprint());
    }

    /**
     * Signs a revocation. It does not count before {@link #add}.
     *
     * @param identity signs it
     * @param keys fingerprints to bar, in addition to those that this node's earlier revocation of the same node bars
     * @param wallMillis milliseconds since 1970
     * @throws IllegalArgumentException if the node is this one
     * @throws MalformedInputException if the reason exceeds its bounds
     * @throws IllegalStateException if there are too many revocations
     */
    public SignedRevocation issue(
            NodeIdentity identity, NodeId node, Collection<String> keys, String reason, long wallMillis) {
        if (node.equals(self)) {
            throw new IllegalArgumentException(node + " is this node, and a node does not revoke itself");
        }
        String signedReason = ReasonText.encode(reason);
        StoredRevocation former;
        synchronized (this) {
            former = held.get(RevocationCodec.key(identity.publicKey(), node));
            if (former == null && held.size() >= Revocations.MAX_REVOCATIONS) {
                throw new IllegalStateException(
                        "This node holds " + Revocations.MAX_REVOCATIONS + " revocations already");
            }
        }
        Set<String> revokedKeys = new TreeSet<>();
        keys.stream().limit(SignedRevocation.MAX_KEYS).forEach(revokedKeys::add);
        if (former != null) {
            for (String key : former.signed().keys()) {
                if (revokedKeys.size() < SignedRevocation.MAX_KEYS) {
                    revokedKeys.add(key);
                }
            }
        }
        long issuedAt = former == null
                ? wallMillis
                : Math.max(wallMillis, former.signed().issuedAt() + 1);
        return SignedRevocation.sign(identity, cluster, self, node, List.copyOf(revokedKeys), signedReason, issuedAt);
    }

    /**
     * Adds a revocation with a valid signature, in place of an earlier one of the same node that was signed with the
     * same key.
     *
     * @param local whether this node issued it
     * @return whether it counts here
     */
    synchronized boolean add(SignedRevocation signed, boolean local) {
        ByteString key = RevocationCodec.key(signed.issuerKey(), signed.node());
        StoredRevocation before = held.get(key);
        StoredRevocation after =
                new StoredRevocation(signed, local || (before != null && before.local()), null, Set.of());
        held.put(key, after);
        changes++;
        denyList = buildDenyList();
        return isHonoured(after);
    }

    /**
     * An operator pinned a key for a node: the present revocations no longer bar that name, nor that key under any
     * name. A later revocation may bar them again.
     *
     * @param fingerprint of the key
     * @return whether that changed anything
     */
    public synchronized boolean lift(NodeId node, String fingerprint) {
        boolean changed = false;
        for (Map.Entry<ByteString, StoredRevocation> entry : held.entrySet()) {
            StoredRevocation revocation = entry.getValue();
            if (revocation.signed().node().equals(node) && !fingerprint.equals(revocation.liftedFor())) {
                entry.setValue(revocation.lifted(fingerprint));
                changed = true;
            } else if (revocation.signed().keys().contains(fingerprint) && revocation.barsKey(fingerprint)) {
                entry.setValue(revocation.freed(fingerprint));
                changed = true;
            }
        }
        if (changed) {
            changes++;
            denyList = buildDenyList();
        }
        return changed;
    }

    private DenyList buildDenyList() {
        Set<NodeId> nodes = new HashSet<>();
        Set<String> keys = new HashSet<>();
        int inForce = 0;
        for (StoredRevocation revocation : held.values()) {
            if (!isHonoured(revocation)) {
                continue;
            }
            if (revocation.barsName()) {
                inForce++;
                if (!revocation.signed().node().equals(self)) {
                    nodes.add(revocation.signed().node());
                }
            }
            revocation.signed().keys().stream().filter(revocation::barsKey).forEach(keys::add);
        }
        return new DenyList(Set.copyOf(nodes), Set.copyOf(keys), inForce);
    }

    private Effect effect(StoredRevocation revocation) {
        if (!isHonoured(revocation)) {
            return Effect.NOT_HONOURED;
        }
        return revocation.barsName() ? Effect.IN_FORCE : Effect.LIFTED;
    }
}
