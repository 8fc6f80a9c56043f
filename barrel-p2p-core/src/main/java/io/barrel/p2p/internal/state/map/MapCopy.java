package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.wire.NodeId;

/** Takes another node's entry, and broadcasts it if it is new here: its writer may crash before it does. */
record MapCopy(NodeId from, ReplicaEntry entry) implements StateCommand {

    @Override
    public String stateName() {
        return MapsReplica.NAME;
    }
}
