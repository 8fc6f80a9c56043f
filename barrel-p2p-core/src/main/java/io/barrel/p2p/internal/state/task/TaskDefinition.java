package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Recurrence;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a job, as written by a node that has it, or of a reminder.
 *
 * @param recurrence the text of its recurrence; empty for a one-shot reminder
 * @param notLaterMillis how long after its time an occurrence may begin; 0 for any time
 * @param attempts how often an occurrence is tried at most
 * @param payload what the handlers of a reminder get; empty for jobs
 * @param timeoutMillis after how long the handler of a reminder is interrupted; 0 for never, and for jobs: each node
 *     has its own timeout for them
 */
public record TaskDefinition(
        String recurrence, Missed missed, long notLaterMillis, int attempts, ByteString payload, long timeoutMillis) {

    public static final int MAX_TEXT_LENGTH = 500;

    /** The definition of a job. */
    public TaskDefinition(String recurrence, Missed missed, long notLaterMillis, int attempts) {
        this(recurrence, missed, notLaterMillis, attempts, ByteString.EMPTY, 0);
    }

    /**
     * What an application has defined.
     *
     * @param recurrence null for a one-shot reminder
     * @throws IllegalArgumentException if the text of the recurrence is not valid
     */
    public static TaskDefinition of(@Nullable Recurrence recurrence, JobOptions options, ByteString payload) {
        Duration notLaterThan = options.notLaterThan();
        return new TaskDefinition(
                recurrence == null ? "" : text(recurrence),
                options.missed(),
                notLaterThan == null ? 0 : notLaterThan.toMillis(),
                options.attempts(),
                payload,
                options.timeoutMillis());
    }

    /** Without the payload, which may be confidential: commands are logged. */
    @Override
    public String toString() {
        return "TaskDefinition[" + recurrence + ", " + payload.size() + " bytes]";
    }

    private static String text(Recurrence recurrence) {
        String text = recurrence.text();
        if (text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
            throw new IllegalArgumentException("The text of a recurrence must have 1 to " + MAX_TEXT_LENGTH
                    + " characters, this one has " + text.length());
        }
        return text;
    }

    /** The same without a payload. */
    TaskDefinition withoutPayload() {
        return new TaskDefinition(recurrence, missed, notLaterMillis, attempts);
    }

    public TaskDefinition withTimeout(long millis) {
        return new TaskDefinition(recurrence, missed, notLaterMillis, attempts, payload, millis);
    }

    /** This definition as {@link JobOptions}. */
    public JobOptions options() {
        return JobOptions.builder()
                .missed(missed)
                .notLaterThan(notLaterMillis == 0 ? null : Duration.ofMillis(notLaterMillis))
                .attempts(attempts)
                .build();
    }
}
