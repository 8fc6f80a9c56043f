package io.barrel.p2p.internal.state.reminder;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.Replica;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.task.JobState;
import io.barrel.p2p.internal.state.task.ScheduleCodec;
import io.barrel.p2p.internal.state.task.ScheduleEntry;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores a {@linkplain ReminderScheduler#prepare prepared} reminder before its transaction commits, if its name has no
 * pending reminder. The prepared entry releases the hold, and if the process dies first, the reminder fires in doubt.
 *
 * <p>Neither the hold nor its undo gets a revision of its own: each is the next step of the entry that this node has.
 * So both lose to whatever is scheduled or cancelled, also if this node has not seen that. On the loop.
 */
public final class ReminderHold {

    /** How long a write keeps the reminder from firing. */
    public static final long MILLIS = 30_000;

    /** The result of a command that has written nothing. */
    public static final CommandResult NOT_HELD = CommandResult.refused("the name has another reminder");

    /** The revision for a name without an entry. It is below all timestamps, and no horizon applies to it. */
    private static final long FIRST_REVISION = 1;

    private final ByteString key;
    private final ScheduleEntry prepared;
    private final JobState state;
    private final long following;
    private @Nullable ByteString written;

    /** Begins or renews a hold, or undoes it. */
    public record Command(ReminderHold hold, boolean undoes) implements StateCommand {

        @Override
        public String stateName() {
            return ScheduleCodec.REPLICA;
        }

        @Override
        public boolean isMandatory() {
            return undoes;
        }

        /** Applies it. */
        public CommandResult apply(
                Replica replica, ReminderScheduler reminders, long wall, Consumer<ReplicaEntry> writes) {
            CommandResult capacity = undoes || hold.written != null
                    ? CommandResult.DONE
                    : new CheckCommand(hold.prepared.topic(), hold.prepared.name(), hold.state)
                            .apply(replica, reminders);
            return capacity.outcome() == CommandResult.Outcome.DONE
                    ? hold.write(undoes, replica.get(hold.key), wall, writes)
                    : capacity;
        }
    }

    /** Creates a hold; {@code following} is the tick after the reminder's first, or 0 if it has none. */
    public ReminderHold(ReplicaEntry prepared, long following) {
        this.key = prepared.key();
        this.prepared = ScheduleCodec.decode(prepared);
        this.state = Objects.requireNonNull(this.prepared.state());
        this.following = following;
    }

    private CommandResult write(
            boolean undoes, @Nullable ReplicaEntry current, long wall, Consumer<ReplicaEntry> writes) {
        ScheduleEntry known = current == null ? null : ScheduleCodec.decode(current);
        boolean isOwn = current != null && current.version().equals(written);
        boolean isFree = known == null || (known.forgottenFrom() != 0 && known.revision() < prepared.revision());
        if (written == null ? undoes || !isFree : !isOwn) {
            return NOT_HELD;
        }
        JobState next = undoes ? JobState.CANCELLED : state.heldBack(wall, wall + MILLIS, following);
        ReplicaEntry entry = ScheduleCodec.encode(
                new ScheduleEntry(
                        prepared.topic(),
                        prepared.name(),
                        known == null ? FIRST_REVISION : known.revision(),
                        known == null ? 0 : known.step() + 1,
                        prepared.writer(),
                        undoes ? wall + ReminderTopic.DONE_MILLIS : 0,
                        ByteString.EMPTY,
                        next),
                next);
        written = entry.version();
        writes.accept(entry);
        return CommandResult.DONE;
    }
}
