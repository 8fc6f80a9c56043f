package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.memory.NodeMemory;

/** The surroundings of a durable replica whose node has no contacts. */
public final class StandaloneReplica {

    private StandaloneReplica() {}

    /** Ports without a limit on memory, and without members. */
    public static SyncPorts ports(StatePorts ports) {
        return new SyncPorts(
                ports.self(),
                ports.wallMillis(),
                new NodeMemory(Long.MAX_VALUE).data(),
                SyncPorts.MAX_TOMBSTONES,
                20_000,
                () -> false,
                () -> false,
                node -> false,
                new AbsentMembers(),
                0,
                ports.pauses());
    }

    /** Starts a replicated state, which is synchronized at once. */
    public static <P extends DurableState> P started(P state) {
        state.handle(new SyncInput.Started(), 0);
        state.handle(new SyncInput.ContactsTried(ContactSearchResult.ALONE), 0);
        return state;
    }
}
