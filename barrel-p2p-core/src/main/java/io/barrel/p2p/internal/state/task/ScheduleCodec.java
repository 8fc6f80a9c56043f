package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.ScheduleProto.MissedTicks;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderRun;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderRuns;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderState;
import io.barrel.p2p.internal.base.proto.ScheduleProto.ReminderValue;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.shaded.protobuf.CodedInputStream;
import io.barrel.p2p.internal.shaded.protobuf.InvalidProtocolBufferException;
import io.barrel.p2p.internal.shaded.protobuf.WireFormat;
import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the entries of the replica. The key is {@code topic 0 name}. The version is
 * {@code revision:8 step:4 node}, big-endian, so that a later version has greater bytes. Stateless; any thread.
 */
public final class ScheduleCodec {

    /** The name of the replica that holds jobs and reminders. */
    public static final String REPLICA = "barrel_p2p:reminders";

    /** The topic of jobs. */
    public static final String JOBS = "barrel_p2p:jobs";

    /** The greatest accepted time or count, so that sums do not overflow. */
    static final long MAX_LONG = 1L << 53;

    private static final int MAX_INT = 1 << 30;

    private static final char SEPARATOR = 0;
    private static final int NUMBERS = Long.BYTES + Integer.BYTES;

    private static final ByteString JOB_PREFIX = key("");

    private ScheduleCodec() {}

    /** The key of a job. */
    public static ByteString key(String job) {
        return key(JOBS, job);
    }

    /** The key of a reminder. */
    public static ByteString key(String topic, String name) {
        return ByteString.copyFromUtf8(topic + SEPARATOR + name);
    }

    /** The version of an entry. */
    public static ByteString version(long revision, int step, NodeId writer) {
        ByteBuffer numbers =
                ByteBuffer.allocate(NUMBERS).putLong(revision).putInt(step).flip();
        return ByteString.copyFrom(numbers).concat(ByteString.copyFromUtf8(writer.value()));
    }

    /** The entry of a job. */
    public static ReplicaEntry encode(ScheduleEntry entry, JobState state) {
        return new ReplicaEntry(
                key(entry.topic(), entry.name()),
                version(entry.revision(), entry.step(), entry.writer()),
                value(state)
                        .setForgottenFrom(entry.forgottenFrom())
                        .setRuns(entry.runs())
                        .build()
                        .toByteString());
    }

    /** The size of the value of a reminder in that state, in bytes. */
    public static int size(JobState state) {
        return value(state).build().getSerializedSize();
    }

    private static ReminderValue.Builder value(JobState state) {
        TaskDefinition definition = state.definition();
        OccurrenceState occurrence = state.occurrence();
        ReminderValue.Builder value = ReminderValue.newBuilder()
                .setState(ReminderState.REMINDER_STATE_WAITING)
                .setRecurrence(definition.recurrence())
                .setPayload(definition.payload())
                .setMissedTicks(
                        switch (definition.missed()) {
                            case ONCE -> MissedTicks.MISSED_TICKS_ONCE;
                            case ALL -> MissedTicks.MISSED_TICKS_ALL;
                            case SKIP -> MissedTicks.MISSED_TICKS_SKIP;
                        })
                .setNotLaterThan(definition.notLaterMillis())
                .setMaxAttempts(definition.attempts())
                .setTimeout(definition.timeoutMillis())
                .setScheduledFor(occurrence.scheduledFor())
                .setFollowing(occurrence.following())
                .setPrevious(state.previous())
                .setNotBefore(state.notBefore())
                .setAttempt(Math.min(occurrence.attempt(), MAX_INT))
                .setDeaths(Math.min(occurrence.deaths(), MAX_INT))
                .setMissed(Math.min(occurrence.missed(), MAX_INT))
                .setMissedEver(Math.min(state.totalMissed(), MAX_LONG));
        RunOwner runner = state.runner();
        if (runner != null) {
            value.setState(ReminderState.REMINDER_STATE_RUNNING)
                    .setRunner(runner.node().value())
                    .setRunnerLife(runner.nodeIncarnation())
                    .setStartedAt(runner.since());
        }
        if (state.last() != null) {
            value.setLast(run(state.last()));
        }
        if (state.failure() != null) {
            value.setFailure(run(state.failure()));
        }
        StateExtrasCodec.write(state, value);
        return value;
    }

    private static ReminderRun run(JobRun run) {
        return ReminderRun.newBuilder()
                .setScheduledFor(run.scheduledFor().toEpochMilli())
                .setNode(run.node().value())
                .setNodeLife(run.runner().nodeIncarnation())
                .setStartedAt(run.runner().since())
                .setEndedAt(run.endedAt())
                .setAttempt(run.attempt())
                .setError(run.error().orElse(""))
                .setGivenUp(run.isGivenUp())
                .build();
    }

    /**
     * Reads an entry. Only its form is checked: an entry of a later version that this one does not understand is kept
     * for the nodes that do.
     *
     * @throws MalformedInputException if it is not a valid entry
     */
    public static ScheduleEntry decode(ReplicaEntry entry) {
        ByteString bytes = entry.value();
        if (bytes == null) {
            throw new MalformedInputException("an entry of a schedule must have a value");
        }
        String key = entry.key().toStringUtf8();
        int end = key.indexOf(SEPARATOR);
        if (!entry.key().isValidUtf8() || end <= 0 || end == key.length() - 1) {
            throw new MalformedInputException("the key must be a topic, 0 and a name");
        }
        if (entry.version().size() <= NUMBERS) {
            throw new MalformedInputException("the version must have more than " + NUMBERS + " bytes, found "
                    + entry.version().size());
        }
        ByteBuffer numbers = entry.version().asReadOnlyByteBuffer();
        long revision = timestamp(numbers.getLong());
        int step = numbers.getInt();
        NodeId writer = writer(entry);
        CodedInputStream input = bytes.newCodedInput();
        // The payload stays where it is: it would take twice as much memory.
        input.enableAliasing(true);
        ReminderValue value = Protobufs.parse("a reminder", () -> ReminderValue.parseFrom(input));
        String topic = key.substring(0, end);
        return new ScheduleEntry(
                topic,
                key.substring(end + 1),
                revision,
                step,
                writer,
                number(value.getForgottenFrom()),
                value.getRuns(),
                state(value));
    }

    /** Whether an entry is that of a job. */
    public static boolean isJob(ReplicaEntry entry) {
        return entry.key().startsWith(JOB_PREFIX);
    }

    /** Whether a valid entry is the first of its revision. */
    public static boolean isFirstStep(ReplicaEntry entry) {
        return entry.version().asReadOnlyByteBuffer().slice().getInt(Long.BYTES) == 0;
    }

    /** The node that wrote an entry whose version is long enough. */
    public static NodeId writer(ReplicaEntry entry) {
        return NodeId.of(entry.version().substring(NUMBERS).toStringUtf8());
    }

    /** What is left of a finished reminder: a cancellation with the same version, which every release can read. */
    public static ReplicaEntry tombstone(ReplicaEntry entry) {
        ReminderValue value =
                value(JobState.CANCELLED).setForgottenFrom(forgottenFrom(entry)).build();
        return new ReplicaEntry(entry.key(), entry.version(), value.toByteString());
    }

    /** Writes the last runs of a job. Long errors are cut, for each change of the job takes the runs along. */
    static ByteString runs(List<JobRun> runs) {
        ReminderRuns.Builder all = ReminderRuns.newBuilder();
        runs.forEach(run -> all.addRuns(run(run.shortened())));
        return all.build().toByteString();
    }

    /** Reads the last runs of a job. Their form was not checked before: if it is not valid, there are none. */
    public static List<JobRun> runs(ByteString runs) {
        try {
            return ReminderRuns.parseFrom(runs).getRunsList().stream()
                    .limit(RunHistory.MAX_RUNS)
                    .map(ScheduleCodec::run)
                    .toList();
        } catch (InvalidProtocolBufferException | MalformedInputException e) {
            return List.of();
        }
    }

    /**
     * When all nodes forget or archive a valid entry, in milliseconds since 1970; 0 for never. Reads nothing else,
     * because it is asked often.
     */
    public static long forgottenFrom(ReplicaEntry entry) {
        ByteString bytes = entry.value();
        if (bytes == null) {
            return 0;
        }
        CodedInputStream input = bytes.newCodedInput();
        long from = 0;
        try {
            for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
                if (WireFormat.getTagFieldNumber(tag) == ReminderValue.FORGOTTEN_FROM_FIELD_NUMBER) {
                    from = input.readUInt64();
                } else {
                    input.skipField(tag);
                }
            }
        } catch (IOException e) {
            throw new MalformedInputException("not a reminder: " + e.getMessage(), e);
        }
        return from;
    }

    private static @Nullable JobState state(ReminderValue value) {
        Missed missed = switch (value.getMissedTicks()) {
            case MISSED_TICKS_ONCE -> Missed.ONCE;
            case MISSED_TICKS_ALL -> Missed.ALL;
            case MISSED_TICKS_SKIP -> Missed.SKIP;
            case UNRECOGNIZED -> null;
        };
        boolean runs = value.getState() == ReminderState.REMINDER_STATE_RUNNING;
        if (missed == null || (!runs && value.getState() != ReminderState.REMINDER_STATE_WAITING)) {
            return null;
        }
        return new JobState(
                new TaskDefinition(
                        value.getRecurrence(),
                        missed,
                        number(value.getNotLaterThan()),
                        number(value.getMaxAttempts()),
                        value.getPayload(),
                        number(value.getTimeout())),
                number(value.getPrevious()),
                new OccurrenceState(
                        number(value.getScheduledFor()),
                        number(value.getFollowing()),
                        number(value.getAttempt()),
                        number(value.getDeaths()),
                        number(value.getMissed())),
                runs ? runner(value.getRunner(), value.getRunnerLife(), value.getStartedAt()) : null,
                number(value.getNotBefore()),
                number(value.getMissedEver()),
                value.hasLast() ? run(value.getLast()) : null,
                value.hasFailure() ? run(value.getFailure()) : null,
                StateExtrasCodec.control(value),
                StateExtrasCodec.attempt(value));
    }

    private static JobRun run(ReminderRun run) {
        return new JobRun(
                number(run.getScheduledFor()),
                number(run.getAttempt()),
                runner(run.getNode(), run.getNodeLife(), run.getStartedAt()),
                number(run.getEndedAt()),
                run.getError(),
                run.getGivenUp());
    }

    private static RunOwner runner(String node, long incarnation, long since) {
        return new RunOwner(NodeId.of(node), timestamp(incarnation), number(since));
    }

    private static long timestamp(long timestamp) {
        return inRange(timestamp, Long.MAX_VALUE);
    }

    static long number(long number) {
        return inRange(number, MAX_LONG);
    }

    private static int number(int number) {
        return (int) inRange(number, MAX_INT);
    }

    private static long inRange(long number, long max) {
        if (number < 0 || number > max) {
            throw new MalformedInputException("a number is out of range: " + Long.toUnsignedString(number));
        }
        return number;
    }
}
