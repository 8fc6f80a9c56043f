package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.internal.protocol.replica.StateCommand;

/** The command to revoke a node. */
public record Revoke(SignedRevocation revocation) implements StateCommand {

    @Override
    public String stateName() {
        return RevocationReplica.NAME;
    }
}
