package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One time at which a job is to run, or a reminder to fire. Immutable. */
public final class Occurrence {

    private final @Nullable String topic;
    private final String job;
    private final Instant scheduledFor;
    private final int attempt;
    private final int missed;
    private final ByteString payload;
    private final boolean oneShot;
    private final BooleanSupplier interrupted;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public Occurrence(String job, Instant scheduledFor, int attempt, int missed) {
        this(null, job, scheduledFor, attempt, missed, ByteString.EMPTY);
    }

    /**
     * The occurrence of a reminder.
     *
     * @hidden
     */
    @InternalApi
    public Occurrence(
            @Nullable String topic, String job, Instant scheduledFor, int attempt, int missed, ByteString payload) {
        this(topic, job, scheduledFor, attempt, missed, payload, false, () -> false);
    }

    private Occurrence(
            @Nullable String topic,
            String job,
            Instant scheduledFor,
            int attempt,
            int missed,
            ByteString payload,
            boolean oneShot,
            BooleanSupplier interrupted) {
        this.topic = topic;
        this.job = job;
        this.scheduledFor = scheduledFor;
        this.attempt = attempt;
        this.missed = missed;
        this.payload = payload;
        this.oneShot = oneShot;
        this.interrupted = interrupted;
    }

    /** Creates a first attempt without missed ticks, so that unit tests can call a job. */
    public static Occurrence of(String job, Instant scheduledFor) {
        return new Occurrence(job, scheduledFor, 1, 0);
    }

    /**
     * Identifies this occurrence. Each attempt has the same id, on every node, and no other occurrence has it. At most
     * 200 bytes; for reminders, which have their topic in it, at most 400. If an effect must happen only once, use the
     * id as an idempotency key: a unique key where the effect is stored.
     */
    public String id() {
        return (topic == null ? "" : topic + "/") + job + "@" + scheduledFor;
    }

    /** The name of the job or the reminder. */
    public String job() {
        return job;
    }

    /** The time for which it was scheduled, which may have passed long ago. */
    public Instant scheduledFor() {
        return scheduledFor;
    }

    /** The number of this attempt, from 1. */
    public int attempt() {
        return attempt;
    }

    /** How many occurrences were skipped between the last one that ran and this one. */
    public int missed() {
        return missed;
    }

    /** What was given to {@link Reminder#payload}, in a read-only buffer; empty for jobs. */
    public ByteBuffer payload() {
        return payload.asReadOnlyByteBuffer();
    }

    /**
     * A copy that is marked as the occurrence of a reminder that does not repeat.
     *
     * @hidden
     */
    @InternalApi
    public Occurrence asOneShot() {
        return new Occurrence(topic, job, scheduledFor, attempt, missed, payload, true, interrupted);
    }

    /**
     * A copy with the source of {@link #wasInterrupted}.
     *
     * @hidden
     */
    @InternalApi
    public Occurrence watchedBy(BooleanSupplier run) {
        return new Occurrence(topic, job, scheduledFor, attempt, missed, payload, oneShot, run);
    }

    /**
     * The topic of a reminder; null for a job.
     *
     * @hidden
     */
    @InternalApi
    public @Nullable String topic() {
        return topic;
    }

    /**
     * Whether this is the occurrence of a reminder that does not repeat.
     *
     * @hidden
     */
    @InternalApi
    public boolean isOneShot() {
        return oneShot;
    }

    /**
     * Whether the node has interrupted this attempt, even if the flag of its thread was cleared since.
     *
     * @hidden
     */
    @InternalApi
    public boolean wasInterrupted() {
        return interrupted.getAsBoolean();
    }

    @Override
    public String toString() {
        return id() + " (attempt " + attempt + ")";
    }
}
