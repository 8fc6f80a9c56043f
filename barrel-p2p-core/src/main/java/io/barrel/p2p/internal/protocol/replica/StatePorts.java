package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.wire.NodeId;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What an {@link OwnedState} uses of its node. On the loop.
 *
 * @param self the name of the node
 * @param incarnation its incarnation at the start
 * @param clock timestamps what this node writes
 * @param wallMillis milliseconds since 1970; may step
 * @param clockIsWrong whether the clock is so far ahead of those of other nodes that they refuse what this one writes
 * @param roster what the roster knows about a member; null if it does not know it
 * @param random the only source of randomness
 * @param members how many members are alive or suspected, this node included
 * @param hasBacklog whether further calls waited for the loop when the last command was applied
 * @param alwaysLeased whether all work needs a lease, because non-members may share it through the database
 * @param defersWork whether this node must hold back work that the database does not guard, because an older node that
 *     is no member may be doing it
 * @param isBlocked as {@link SyncPorts#isBlocked}
 * @param awaitsCluster whether this starting node must take no work, because somebody may have newer data
 * @param isStarting whether maps or reminders have yet to be synchronized for the first time
 * @param pauses the pauses of the node
 * @param busyUntil the monotonic time until which the loop counts as busy, unless it gets more work
 */
public record StatePorts(
        NodeId self,
        long incarnation,
        HybridClock clock,
        LongSupplier wallMillis,
        BooleanSupplier clockIsWrong,
        Function<NodeId, @Nullable MemberLiveness> roster,
        RandomGenerator random,
        IntSupplier members,
        BooleanSupplier hasBacklog,
        boolean alwaysLeased,
        BooleanSupplier defersWork,
        BooleanSupplier isBlocked,
        BooleanSupplier awaitsCluster,
        BooleanSupplier isStarting,
        PauseDetector pauses,
        LongSupplier busyUntil) {}
