package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.fuzz.FuzzedRandom;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The node, members and clocks around a replicated state during one run of a fuzz target. */
public abstract class FuzzedState {

    protected static final long EPOCH = 1_700_000_000_000L;
    protected static final long INCARNATION = (EPOCH - 3_600_000) << 16;
    protected static final NodeId SELF = NodeId.of("self@h");

    protected final Map<NodeId, MemberLiveness> roster = new HashMap<>();
    protected final List<Object> outputs = new ArrayList<>();
    protected long wall = EPOCH;
    protected long now;

    protected final StatePorts ports(FuzzedRandom random) {
        return StandaloneReplica.statePorts(SELF, INCARNATION, () -> wall, roster::get, random);
    }

    /** Sometimes lets time pass, and rarely steps the wall clock in either direction. */
    protected final void advanceClocks(FuzzedRandom random) {
        long passes = random.nextInt(4) == 0 ? random.nextInt(120_000) : 0;
        now += passes;
        wall += random.nextInt(16) == 0 ? random.nextInt(200_000) - 100_000 : passes;
    }

    /** Gives the member any incarnation and presence. */
    protected final StateInput changeMember(NodeId member, FuzzedRandom random) {
        roster.put(member, new MemberLiveness(INCARNATION + random.nextInt(3), random.nextBoolean(), false));
        return new StateInput.MemberChanged(member);
    }
}
