package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.node.NodeOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;

/** Changes of entries for tests. */
public final class TestEntries {

    public static final String PART = "barrel_p2p:reminders";

    private TestEntries() {}

    public static ReplicaEntry entry(String key, long version, String value) {
        return new ReplicaEntry(
                ByteString.copyFromUtf8(key),
                ByteString.copyFromUtf8(String.format("%08d", version)),
                ByteString.copyFromUtf8(value));
    }

    static ReplicaEntry tombstone(String key, long version) {
        ReplicaEntry former = entry(key, version, "");
        return new ReplicaEntry(former.key(), former.version(), null);
    }

    public static NodeOutput.Keep keep(String key, long version, String value) {
        return keep(PART, entry(key, version, value));
    }

    public static NodeOutput.Keep keep(String part, ReplicaEntry entry) {
        return new NodeOutput.Keep(part, entry.key(), entry);
    }

    public static NodeOutput.Keep remove(String key) {
        return new NodeOutput.Keep(PART, ByteString.copyFromUtf8(key), null);
    }
}
