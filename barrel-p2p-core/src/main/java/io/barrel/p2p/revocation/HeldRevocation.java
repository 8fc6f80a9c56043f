package io.barrel.p2p.revocation;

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
record HeldRevocation(
        SignedRevocation signed, boolean local, @Nullable String liftedFor, Set<String> freed) {

    HeldRevocation {
        freed = Set.copyOf(freed);
    }

    boolean barsName() {
        return liftedFor == null;
    }

    boolean barsKey(String fingerprint) {
        return !fingerprint.equals(liftedFor) && !freed.contains(fingerprint);
    }

    HeldRevocation lifted(String fingerprint) {
        return new HeldRevocation(signed, local, fingerprint, freed);
    }

    HeldRevocation freed(String fingerprint) {
        Set<String> more = new TreeSet<>(freed);
        more.add(fingerprint);
        return new HeldRevocation(signed, local, liftedFor, more);
    }
}
