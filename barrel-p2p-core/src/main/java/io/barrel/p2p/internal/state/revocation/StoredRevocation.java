package io.barrel.p2p.internal.state.revocation;

import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A revocation with the local state that this node stores for it.
 *
 * @param signed the revocation, whose signature is valid
 * @param local whether this node issued it, with the key it had then
 * @param liftedFor fingerprint of the key that an operator has pinned for the node since; null if none has
 * @param freed fingerprints of the barred keys that an operator has pinned for other nodes since
 */
record StoredRevocation(
        SignedRevocation signed, boolean local, @Nullable String liftedFor, Set<String> freed) {

    StoredRevocation {
        freed = Set.copyOf(freed);
    }

    boolean barsName() {
        return liftedFor == null;
    }

    boolean barsKey(String fingerprint) {
        return !fingerprint.equals(liftedFor) && !freed.contains(fingerprint);
    }

    StoredRevocation lifted(String fingerprint) {
        return new StoredRevocation(signed, local, fingerprint, freed);
    }

    StoredRevocation freed(String fingerprint) {
        Set<String> more = new TreeSet<>(freed);
        more.add(fingerprint);
        return new StoredRevocation(signed, local, liftedFor, more);
    }
}
