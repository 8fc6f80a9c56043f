package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.internal.client.schedule.HeldReminder;
import io.barrel.p2p.internal.client.schedule.PreparedReminders;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * A transaction without the outbox. A name without a pending reminder is stored before the commit, held back, and
 * released or undone afterwards. Other changes are stored after the commit, before it returns. Used by the thread of
 * the transaction.
 */
final class HoldingTransaction extends ReminderTransaction {

    /** How many writes may be in progress, well below the node's limit. */
    private static final int BATCH = 8_192;

    private final Map<Key, HeldReminder> holds = new HashMap<>();

    HoldingTransaction(PreparedReminders reminders, Transactions reporter) {
        super(reminders, reporter);
    }

    /** A call may come too late for {@link #beforeCommit}, as that of an entity listener of EclipseLink does. */
    @Override
    void record(Call<?> call) {
        if (committing) {
            hold(List.of(call));
        }
    }

    @Override
    boolean recordAgain(Call<?> call, boolean isCancelled) {
        return !isCancelled;
    }

    @Override
    void beforeCommit() {
        super.beforeCommit();
        hold(latest.values());
    }

    private void hold(Collection<Call<?>> some) {
        List<CompletableFuture<?>> stored = new ArrayList<>();
        for (Call<?> call : some) {
            Reminder reminder = call.change.reminder();
            if (reminder != null && !holds.containsKey(call.key)) {
                HeldReminder held = reminders.hold(call.change, call.prepared);
                holds.put(call.key, held);
                stored.add(held.stored());
            }
            if (stored.size() == BATCH) {
                reminders.awaitAll(stored);
                stored.clear();
            }
        }
        reminders.awaitAll(stored);
    }

    private boolean isHeld(Call<?> call) {
        HeldReminder held = holds.get(call.key);
        return held != null && held.isStored() && call.change.reminder() != null;
    }

    @Override
    void onEnd(int status) {
        List<CompletableFuture<?>> awaited = new ArrayList<>();
        holds.forEach((key, held) -> {
            if (status == STATUS_ROLLED_BACK || !latest.containsKey(key)) {
                awaited.add(held.undo());
            } else {
                held.close();
            }
        });
        int applied = 0;
        for (Call<?> call : calls) {
            if (call.isInForce && status == STATUS_COMMITTED) {
                var unused = apply(call, isHeld(call) ? "It is stored, and fires late" : null, false);
                boolean endsBatch = ++applied % BATCH == 0;
                if (!isHeld(call) || call.change.needsCopy() || endsBatch) {
                    // A failure is reported, and cannot undo the commit.
                    awaited.add(call.result.handle((value, failure) -> true));
                }
                if (endsBatch) {
                    awaitAfterEnd(awaited);
                }
            } else if (call.isInForce && status == STATUS_UNKNOWN) {
                failInDoubt(call, isHeld(call) ? "In doubt, this node will" : "This node did not");
            } else {
                failRolledBack(call);
            }
        }
        awaitAfterEnd(awaited);
    }

    private void awaitAfterEnd(List<CompletableFuture<?>> results) {
        try {
            reminders.awaitAll(results);
        } catch (IllegalStateException e) {
            reporter.report("The transaction has ended, but its changes of reminders are not stored yet", e);
        }
        results.clear();
    }
}
