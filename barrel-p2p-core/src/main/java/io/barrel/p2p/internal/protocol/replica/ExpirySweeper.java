package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** Scans the entries that may expire: once a minute, in slices, and only while there are such entries. */
final class ExpirySweeper {

    private static final long PERIOD_MILLIS = 60_000;

    /** Time between two slices of a sweep, in which the loop can do other work. */
    private static final long PAUSE_MILLIS = 10;

    /** Time between two slices of a sweep while a bound is exceeded. */
    private static final long URGENT_PAUSE_MILLIS = 1;

    /** The shortest time between two sweeps. */
    private static final long MIN_INTERVAL_MILLIS = 250;

    private static final int SLICE = 1_024;

    private final EntryTable table;
    private final Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects;
    private ByteString cursor = ByteString.EMPTY;
    private DigestTree.Scope scope = DigestTree.Scope.EXPIRABLE;
    private boolean armed;

    /** Whether the sweep that is in progress, or for which the timer is set, is an urgent one. */
    private boolean urgent;

    private long endedAt = -MIN_INTERVAL_MILLIS;

    ExpirySweeper(EntryTable table, Effects<ReplicaEnvelope, ReplicaTimer, ReplicaOutput> effects) {
        this.table = table;
        this.effects = effects;
    }

    /** Sets the timer if there may be something to do and it is not set. */
    void arm(long now) {
        if (!urgent && table.isSweepUrgent()) {
            urgent = true;
            schedule(Math.max(0, Math.min(MIN_INTERVAL_MILLIS, endedAt + MIN_INTERVAL_MILLIS - now)));
        } else if (!armed && table.needsSweep()) {
            schedule(table.isBorrowing() ? MIN_INTERVAL_MILLIS : PERIOD_MILLIS);
        }
    }

    void sweep(long now) {
        if (cursor.isEmpty()) {
            if (!urgent && table.isBorrowing() && now - endedAt < PERIOD_MILLIS) {
                armed = false;
                return;
            }
            scope = table.beginSweep();
        }
        List<ReplicaEntry> slice = new ArrayList<>();
        boolean finished =
                table.tree.walk(scope, HashPrefix.ROOT, cursor, entry -> slice.add(entry) && slice.size() < SLICE);
        cursor = finished ? ByteString.EMPTY : slice.get(slice.size() - 1).key();
        table.sweep(slice);
        if (finished) {
            table.endSweep();
            armed = false;
            urgent = false;
            endedAt = now;
        } else {
            schedule(urgent ? URGENT_PAUSE_MILLIS : PAUSE_MILLIS);
        }
    }

    private void schedule(long delayMillis) {
        armed = true;
        effects.schedule(new ReplicaTimer.Sweep(), delayMillis);
    }
}
