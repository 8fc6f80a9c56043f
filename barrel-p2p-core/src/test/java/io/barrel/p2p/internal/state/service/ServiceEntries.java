package io.barrel.p2p.internal.state.service;

import io.barrel.p2p.internal.protocol.replica.OwnedEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

/** Converts between services and the entries of their replica. */
final class ServiceEntries {

    private ServiceEntries() {}

    static ReplicaEntry encode(ServiceEntry entry) {
        ByteString value = entry.offered() ? ServiceCodec.value(entry.metadata(), entry.since()) : null;
        return new OwnedEntry(entry.service(), entry.node(), entry.incarnation(), entry.timestamp(), value).encode();
    }

    static ServiceEntry decode(ReplicaEntry entry) {
        return ServiceCodec.read(OwnedEntry.decode(entry));
    }
}
