package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.internal.state.task.TickPlan;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * When a reminder fires, and with which payload. Immutable: each option returns a new object.
 *
 * <pre>{@code
 * Reminder.in(Duration.ofDays(14)).payload(bytes).notLaterThan(Duration.ofHours(6))
 * }</pre>
 */
public final class Reminder {

    /** The largest payload, in bytes. */
    public static final int MAX_PAYLOAD = 32 << 10;

    private static final Duration MAX_DELAY = Duration.ofDays(36_500);
    private static final Instant FIRST = Instant.ofEpochMilli(1);
    private static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

    private final @Nullable Instant at;
    private final @Nullable Duration in;
    private final @Nullable Recurrence recurrence;
    private final JobOptions options;
    private final ByteString payload;
    private final boolean copied;

    private Reminder(
            @Nullable Instant at,
            @Nullable Duration in,
            @Nullable Recurrence recurrence,
            JobOptions options,
            ByteString payload,
            boolean copied) {
        this.at = at;
        this.in = in;
        this.recurrence = recurrence;
        this.options = options;
        this.payload = payload;
        this.copied = copied;
    }

    /**
     * Fires once, at that time; immediately if the time has passed.
     *
     * @throws IllegalArgumentException unless the time is after the beginning of 1970 and before 2100
     */
    public static Reminder at(Instant time) {
        if (time.isBefore(FIRST) || !time.isBefore(END)) {
            throw new IllegalArgumentException(
                    "The time of a reminder must be after the beginning of 1970 and before 2100, not " + time);
        }
        return new Reminder(time, null, null, JobOptions.DEFAULT, ByteString.EMPTY, false);
    }

    /**
     * Fires once, after that delay.
     *
     * @param delay 0 to 36,500 days
     * @throws IllegalArgumentException if the delay is out of bounds
     */
    public static Reminder in(Duration delay) {
        if (delay.isNegative() || delay.compareTo(MAX_DELAY) > 0) {
            throw new IllegalArgumentException("The delay of a reminder must be from 0 to 36,500 days, not " + delay);
        }
        return new Reminder(null, delay, null, JobOptions.DEFAULT, ByteString.EMPTY, false);
    }

    /** Fires at regular intervals until it is cancelled; see {@link Recurrence#every}. */
    public static Reminder every(Duration interval) {
        return every(Recurrence.every(interval));
    }

    /**
     * Fires at all times of a recurrence until it is cancelled. All nodes that handle the topic must know that kind of
     * recurrence; see {@link Reminders#recurrences}.
     */
    public static Reminder every(Recurrence recurrence) {
        return new Reminder(null, null, recurrence, JobOptions.DEFAULT, ByteString.EMPTY, false);
    }

    /**
     * The payload for the handler; empty if not set.
     *
     * @param bytes at most {@value #MAX_PAYLOAD} bytes, which are copied
     * @throws IllegalArgumentException if there are more
     */
    public Reminder payload(byte[] bytes) {
        if (bytes.length > MAX_PAYLOAD) {
            throw new IllegalArgumentException("The payload of a reminder must have at most " + MAX_PAYLOAD
                    + " bytes, this one has " + bytes.length);
        }
        return new Reminder(at, in, recurrence, options, ByteString.copyFrom(bytes), copied);
    }

    /** What happens if no node could handle it in time; {@link Missed#ONCE} if not set. */
    public Reminder missed(Missed missed) {
        return with(builder -> builder.missed(missed));
    }

    /**
     * How long after its time it may still fire, 1 s to 3,650 days; no limit if not set.
     *
     * @throws IllegalArgumentException if the time is out of bounds
     */
    public Reminder notLaterThan(Duration notLaterThan) {
        return with(builder -> builder.notLaterThan(notLaterThan));
    }

    /**
     * The maximum number of attempts if its handler fails; 10 if not set. See {@link JobOptions.Builder#attempts}.
     *
     * @throws IllegalArgumentException if the number is out of bounds
     */
    public Reminder attempts(int attempts) {
        return with(builder -> builder.attempts(attempts));
    }

    /**
     * How long its handler may take before it is interrupted and the attempt counts as failed, 1 s to 3,650 days. If
     * not set, the timeout of the handler applies, if it has one. See {@link JobOptions.Builder#timeout}.
     *
     * @throws IllegalArgumentException if the time is out of bounds
     */
    public Reminder timeout(Duration timeout) {
        return with(builder -> builder.timeout(timeout));
    }

    /**
     * Makes {@link Reminders#schedule} complete only when the reminder is on the disk of another node, too, so that it
     * survives the loss of this one. Takes a round trip and a write to disk there.
     */
    public Reminder onTwoNodes() {
        return new Reminder(at, in, recurrence, options, payload, true);
    }

    private Reminder with(UnaryOperator<JobOptions.Builder> change) {
        JobOptions.Builder builder = JobOptions.builder()
                .missed(options.missed())
                .notLaterThan(options.notLaterThan())
                .attempts(options.attempts())
                .timeout(options.timeout());
        return new Reminder(at, in, recurrence, change.apply(builder).build(), payload, copied);
    }

    /**
     * When it fires for the first time if it is scheduled at that time.
     *
     * @throws IllegalArgumentException if its recurrence has no occurrence after that time
     */
    public Instant first(Instant now) {
        return Instant.ofEpochMilli(first(now.toEpochMilli()));
    }

    /** How it repeats; empty if it fires once. */
    public Optional<Recurrence> recurrence() {
        return Optional.ofNullable(recurrence);
    }

    /** What happens if it cannot fire in time, or its handler fails. */
    public JobOptions options() {
        return options;
    }

    /** The payload for its handler; read-only. */
    public ByteBuffer payload() {
        return payload.asReadOnlyByteBuffer();
    }

    /** Whether it must be on the disk of another node, too. */
    public boolean isOnTwoNodes() {
        return copied;
    }

    /**
     * Its first state.
     *
     * @param now the time of the wall clock
     * @throws IllegalArgumentException if its recurrence has no time from now on, or its text is not valid
     * @hidden
     */
    @InternalApi
    public JobState state(long now) {
        return JobState.newReminder(TaskDefinition.of(recurrence, options, payload), first(now), now);
    }

    private long first(long now) {
        if (at != null) {
            return at.toEpochMilli();
        }
        if (recurrence == null) {
            return now + (in == null ? 0 : in.toMillis());
        }
        long first = TickPlan.next(recurrence, now);
        if (first == 0) {
            throw new IllegalArgumentException("The recurrence " + recurrence.text() + " has no future occurrence");
        }
        return first;
    }

    /** Whether times, options and payload are the same. Two recurrences are the same if their texts are. */
    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Reminder other
                && Objects.equals(at, other.at)
                && Objects.equals(in, other.in)
                && recurrence().map(Recurrence::text).equals(other.recurrence().map(Recurrence::text))
                && options.equals(other.options)
                && payload.equals(other.payload)
                && copied == other.copied;
    }

    @Override
    public int hashCode() {
        return Objects.hash(at, in, recurrence().map(Recurrence::text), options, payload, copied);
    }

    @Override
    public String toString() {
        String time = at != null ? "at " + at : recurrence != null ? recurrence.text() : "in " + in;
        return "a reminder " + time + " with " + payload.size() + " bytes, " + options
                + (copied ? ", on two nodes" : "");
    }
}
