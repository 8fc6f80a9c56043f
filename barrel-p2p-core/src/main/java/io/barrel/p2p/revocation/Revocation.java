package io.barrel.p2p.revocation;

import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.List;

/**
 * A revocation as this node holds it.
 *
 * @param node the name that is barred
 * @param keys fingerprints of the keys that are barred with it, whatever name they are presented for: SHA-256 of the
 *     raw public key, lower-case hex, ascending; at most 32
 * @param reason the reason that its issuer gave; one line without control characters
 * @param issuedAt when it was issued, by the clock of its issuer
 * @param issuer the node that issued it
 * @param issuerKey fingerprint of the key that signed it
 * @param effect its effect on this node
 */
public record Revocation(
        NodeId node,
        List<String> keys,
        String reason,
        Instant issuedAt,
        NodeId issuer,
        String issuerKey,
        Effect effect) {

    /** Copies the list. */
    public Revocation {
        keys = List.copyOf(keys);
    }

    /** The effect of a revocation on a node. */
    public enum Effect {
        /** Name and keys are barred. */
        IN_FORCE,
        /**
         * An operator has pinned a key for the node since. The name and that key are not barred by it any more; its
         * other keys are.
         */
        LIFTED,
        /** None: its issuer is not, or no longer, in {@code auth.revokers}. */
        NOT_HONOURED
    }
}
