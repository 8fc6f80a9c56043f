package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

/** Changes of entries for tests. */
public final class TestEntries {

    public static final String STATE_NAME = "barrel_p2p:reminders";

    private TestEntries() {}

    public static ReplicaEntry entry(String key, long version, String value) {
        return new ReplicaEntry(
                ByteString.copyFromUtf8(key),
                ByteString.copyFromUtf8(String.format("%08d", version)),
                ByteString.copyFromUtf8(value));
    }

    static ReplicaEntry tombstone(String key, long version) {
        ReplicaEntry previous = entry(key, version, "");
        return new ReplicaEntry(previous.key(), previous.version(), null);
    }

    public static EntryChange keep(String key, long version, String value) {
        return keep(STATE_NAME, entry(key, version, value));
    }

    public static EntryChange keep(String stateName, ReplicaEntry entry) {
        return new EntryChange(stateName, entry.key(), entry);
    }

    public static EntryChange remove(String key) {
        return new EntryChange(STATE_NAME, ByteString.copyFromUtf8(key), null);
    }
}
