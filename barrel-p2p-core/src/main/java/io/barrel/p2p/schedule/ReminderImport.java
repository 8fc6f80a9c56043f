package io.barrel.p2p.schedule;

import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.ImportCommand;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.replica.Replica;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.Objects;
import java.util.function.Consumer;

/** Writes imported reminders, within the limits of those that the application schedules. On the loop. */
record ReminderImport(Replica replica, ReminderKeeper reminders, PartPorts ports, Consumer<ReplicaEntry> writes)
        implements ImportCommand.Target {

    @Override
    public Answer write(ReplicaEntry imported, boolean asNew) {
        ByteString value = Objects.requireNonNull(imported.value(), "the state of a reminder");
        ReplicaEntry entry = asNew
                ? new ReplicaEntry(
                        imported.key(), ScheduleCodec.version(ports.clock().now(), 0, ports.self()), value)
                : imported;
        ScheduleEntry reminder = ScheduleCodec.decode(entry);
        if (ReminderKeeper.count(reminder.state()) != 0) {
            Answer room = replica.fits(entry.key(), value.size())
                    ? reminders.hasRoomFor(reminder.topic(), reminder.name())
                    : Answer.full(replica.sync().memory().full());
            if (room.outcome() != Answer.Outcome.DONE) {
                return room;
            }
        }
        writes.accept(entry);
        return Answer.DONE;
    }
}
