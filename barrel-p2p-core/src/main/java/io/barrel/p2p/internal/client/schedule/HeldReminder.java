package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.client.schedule.PreparedReminders.Change;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.reminder.ReminderHold;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews a {@link ReminderHold} for as long as its commit takes. The transaction's thread calls it, and the loop renews
 * it; they share volatile fields.
 */
public final class HeldReminder {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.schedule.RemindersClient");

    private static final long RENEW_MILLIS = ReminderHold.MILLIS / 3;

    private final ClaimPort node;
    private final Change change;
    private final ReminderHold hold;
    private final CompletableFuture<Boolean> stored;
    private volatile Runnable cancelRenewal = () -> {};
    private volatile boolean closed;

    HeldReminder(ClaimPort node, Change change, ReminderHold hold) {
        this.node = node;
        this.change = change;
        this.hold = hold;
        renewLater();
        this.stored = submit(false);
    }

    private CompletableFuture<Boolean> submit(boolean undoes) {
        return node.submit(new ReminderHold.Command(hold, undoes)).thenCompose(this::whenStored);
    }

    /** While a database is down, the disk still outlives the process. */
    private CompletableFuture<Boolean> whenStored(CommandResult answer) {
        if (answer.equals(ReminderHold.NOT_HELD)) {
            return CompletableFuture.completedFuture(false);
        }
        PreparedReminders.requireDone(change, answer);
        return node.awaitStored(ScheduleReplica.NAME)
                .exceptionallyCompose(failure -> node.awaitOnDisk(ScheduleReplica.NAME))
                .thenApply(done -> true);
    }

    /** Completes with true when the hold is stored, and with false if the name has a pending reminder. */
    public CompletableFuture<Boolean> stored() {
        return stored;
    }

    /** Whether the hold is stored. */
    public boolean isStored() {
        return !stored.isCompletedExceptionally() && stored.getNow(false);
    }

    private void renewLater() {
        cancelRenewal = node.schedule(RENEW_MILLIS, () -> {
            if (!closed) {
                var unused = logged(submit(false));
                renewLater();
            }
        });
    }

    /** Ends the renewals. Unless the prepared entry is applied, the reminder fires in doubt. */
    public void close() {
        closed = true;
        cancelRenewal.run();
    }

    /**
     * Removes the reminder, unless anything else has been written under its name.
     *
     * @return completes when that is stored, or has failed and was logged
     */
    public CompletableFuture<Boolean> undo() {
        close();
        return logged(submit(true));
    }

    private static CompletableFuture<Boolean> logged(CompletableFuture<Boolean> write) {
        return write.exceptionally(failure -> {
            log.atWarn().log("A reminder may fire although its transaction has not committed: {}", failure.toString());
            return false;
        });
    }
}
