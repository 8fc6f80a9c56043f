package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.revocation.Revocation;
import java.time.Instant;

/** A revocation that this node has signed and not sent to any other node yet. */
public final class IssuedRevocation {

    private final SignedRevocation signed;

    IssuedRevocation(SignedRevocation signed) {
        this.signed = signed;
    }

    SignedRevocation signed() {
        return signed;
    }

    /** The revocation, as it will be when it is in force. */
    public Revocation revocation() {
        return new Revocation(
                signed.node(),
                signed.keys(),
                ReasonText.decode(signed.reason()),
                Instant.ofEpochMilli(signed.issuedAt()),
                signed.issuer(),
                signed.issuerKey().fingerprint(),
                Revocation.Effect.IN_FORCE);
    }

    @Override
    public String toString() {
        return "IssuedRevocation[" + signed.node() + "]";
    }
}
