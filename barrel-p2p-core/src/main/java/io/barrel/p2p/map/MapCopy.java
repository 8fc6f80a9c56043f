package io.barrel.p2p.map;

import io.barrel.p2p.replica.Command;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.wire.NodeId;

/** Takes an entry that another node has written, and broadcasts it if it is new here: its writer may crash before it does. */
record MapCopy(NodeId from, ReplicaEntry entry) implements Command {

    @Override
    public String part() {
        return MapsReplica.NAME;
    }
}
