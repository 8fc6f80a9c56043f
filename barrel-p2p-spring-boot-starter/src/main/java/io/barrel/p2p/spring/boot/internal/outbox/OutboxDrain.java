package io.barrel.p2p.spring.boot.internal.outbox;

import io.barrel.p2p.internal.client.schedule.PreparedReminders;
import io.barrel.p2p.internal.client.schedule.PreparedReminders.Applied;
import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable;
import io.barrel.p2p.spring.boot.internal.jdbc.OutboxTable.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the table, which applies all committed rows to this node. The latest comes first, so that a reminder
 * does not fire between its row and that of its cancellation. Used by one thread.
 */
final class OutboxDrain {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final OutboxTable table;
    private final PreparedReminders reminders;
    private final boolean deletes;

    /** Rows whose entry this node did not have. */
    int recovered;

    /** Rows that were applied and not deleted. */
    int kept;

    /** Rows that this node cannot apply. They stay. */
    int skipped;

    /** The id of one skipped row, and the reason why it was skipped. */
    String skippedExample = "";

    /** Why rows could not be stored or deleted. The remaining ones are applied all the same. */
    @Nullable
    RuntimeException failure;

    OutboxDrain(OutboxTable table, PreparedReminders reminders, boolean deletes) {
        this.table = table;
        this.reminders = reminders;
        this.deletes = deletes;
    }

    /** Iterates over pages while a condition holds. Throws if the table cannot be read or the node takes no entries. */
    void run(BooleanSupplier proceed) {
        String before = null;
        while (proceed.getAsBoolean()) {
            List<Row> page = table.read(before);
            apply(page);
            if (page.size() < OutboxTable.PAGE) {
                return;
            }
            before = page.get(page.size() - 1).id();
        }
    }

    private void apply(List<Row> page) {
        List<CompletableFuture<Applied>> results =
                page.stream().map(row -> reminders.apply(row.entry())).toList();
        List<Row> rows = new ArrayList<>();
        List<CompletableFuture<Applied>> applied = new ArrayList<>();
        for (int i = 0; i < page.size(); i++) {
            try {
                recovered += reminders.await(results.get(i), TIMEOUT).isNew() ? 1 : 0;
                rows.add(page.get(i));
                applied.add(results.get(i));
            } catch (IllegalArgumentException e) {
                skipped++;
                skippedExample = page.get(i).id() + ": " + e.getMessage();
            }
        }
        if (!deletes || failure != null) {
            kept += rows.size();
            return;
        }
        try {
            reminders.await(reminders.whenStored(applied), TIMEOUT);
            kept += table.delete(rows);
        } catch (RuntimeException e) {
            failure = e;
            kept += rows.size();
        }
    }
}
