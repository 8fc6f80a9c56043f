package io.barrel.p2p.spring.boot.internal.outbox;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows of the outbox.
 *
 * @param pending committed rows that wait to be stored and deleted, including the skipped ones
 * @param skipped rows that this node could not apply when it last read the table
 * @param recovered rows since the start whose change this node got from the table, as their writer had not passed it on
 * @param failures failed attempts to apply, read or delete rows since the start
 * @param lastFailure the latest of them; null if there was none
 */
public record OutboxStatus(
        int pending,
        int skipped,
        long recovered,
        long failures,
        @Nullable Failure lastFailure) {

    /** When something failed, and why. */
    public record Failure(Instant time, String message) {}
}
