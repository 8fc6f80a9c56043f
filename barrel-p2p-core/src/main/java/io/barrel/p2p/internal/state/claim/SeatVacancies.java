package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.claim.Fence;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Tracks since when each seat is free, so that many short hand-overs do not seem one long vacancy. On the loop. */
final class SeatVacancies {

    private static final long TAKEN = Long.MAX_VALUE;

    private long[] freeSince = new long[0];

    /**
     * Takes the present holders.
     *
     * @return since when the seat that has been free longest is free; {@link Long#MAX_VALUE} if none is
     */
    long update(@Nullable Fence[] holders, long now) {
        if (freeSince.length != holders.length) {
            freeSince = new long[holders.length];
            Arrays.fill(freeSince, TAKEN);
        }
        long earliest = TAKEN;
        for (int seat = 0; seat < holders.length; seat++) {
            freeSince[seat] = holders[seat] == null ? Math.min(freeSince[seat], now) : TAKEN;
            earliest = Math.min(earliest, freeSince[seat]);
        }
        return earliest;
    }
}
