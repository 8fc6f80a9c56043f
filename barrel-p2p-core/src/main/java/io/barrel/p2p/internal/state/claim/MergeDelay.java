package io.barrel.p2p.internal.state.claim;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Delays the work of a node after a network partition has healed, until it knows which seats the other side holds and
 * what that side has done. Times are monotonic milliseconds. On the loop.
 */
final class MergeDelay {

    /** How long after a member has come up its claims may still be on their way through other nodes. */
    private static final long STABLE_MILLIS = 2_000;

    private final long timeoutMillis;
    private final List<LongSupplier> syncs;
    private long[] syncsBefore = {};
    private long stableAt = Long.MIN_VALUE;
    private long deadline = Long.MIN_VALUE;

    /** {@code syncs} has the number of completed anti-entropy sessions of each replica that is awaited. */
    MergeDelay(long timeoutMillis, List<LongSupplier> syncs) {
        this.timeoutMillis = timeoutMillis;
        this.syncs = syncs;
    }

    void onMemberUp(long now) {
        if (!isPending(now)) {
            deadline = now + timeoutMillis;
            syncsBefore = new long[0];
        }
        stableAt = now + STABLE_MILLIS;
    }

    void onNeighbourUp(long now) {
        onMemberUp(now);
        syncsBefore = syncs.stream().mapToLong(LongSupplier::getAsLong).toArray();
    }

    /** Also waits for nodes that the other side has, and whose return this node has not learned yet. */
    boolean isPending(long now, BooleanSupplier missesNodes) {
        return isPending(now) || (now < deadline && missesNodes.getAsBoolean());
    }

    private boolean isPending(long now) {
        return now < deadline
                && (now < stableAt
                        || IntStream.range(0, syncsBefore.length)
                                .anyMatch(i -> syncs.get(i).getAsLong() == syncsBefore[i]));
    }
}
