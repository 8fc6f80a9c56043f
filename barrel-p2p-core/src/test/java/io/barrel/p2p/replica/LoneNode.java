package io.barrel.p2p.replica;

import io.barrel.p2p.memory.Memory;

/** The surroundings of a durable replica whose node has no contacts. */
public final class LoneNode {

    private LoneNode() {}

    /** Ports without a limit on memory, and without members. */
    public static SyncPorts ports(PartPorts of) {
        return new SyncPorts(
                of.self(),
                of.wallMillis(),
                new Memory(Long.MAX_VALUE).data(),
                SyncPorts.MAX_TOMBSTONES,
                20_000,
                () -> false,
                () -> false);
    }

    /** Starts a part, which is synchronized at once. */
    public static <P extends DurablePart> P started(P part) {
        part.handle(new SyncInput.Started(), 0);
        part.handle(new SyncInput.ContactsTried(ContactsResult.ALONE), 0);
        return part;
    }
}
