package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.io.disk.DatabaseStateFile;
import io.barrel.p2p.internal.io.disk.IncidentFile;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.io.storage.StoreFiles;
import io.barrel.p2p.internal.protocol.replica.OnConflict;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.SharedRow;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.StoreIdentity;
import io.barrel.p2p.internal.protocol.replica.StoreIdentity.Kind;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Decides whether a data directory may be merged with the {@link SharedStore}, before its entries reach a replica or a
 * peer. Blocks the starting thread. If the process dies at any step, the next start comes to the same result.
 */
public final class StartupCheck {

    /** How long a starting node waits for running members to notice lost commits, which they do within this time. */
    private static final long WAIT_SECONDS = LostCommitDetector.PERIOD_MILLIS / 1_000 + 5;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.store.SharedStore");

    private final SharedStoreConfig config;
    private final IdentityTable table;
    private final OpenedStore disk;
    private final Path directory;
    private final NodeId self;
    private final RandomGenerator random;
    private final Consumer<Duration> sleep;
    private final DatabaseStateFile state;

    /** Reads the state of the directory; {@code random} makes ids. */
    public StartupCheck(
            SharedStoreConfig config,
            OpenedStore disk,
            Path directory,
            NodeId self,
            RandomGenerator random,
            Consumer<Duration> sleep) {
        this.config = config;
        this.table = new IdentityTable(config.stores().get());
        this.disk = disk;
        this.directory = directory;
        this.self = self;
        this.random = random;
        this.sleep = sleep;
        this.state = DatabaseStateFile.read(directory)
                .map(last -> disk.isEmpty() ? last.with(0, 0) : last)
                .orElseGet(() -> new DatabaseStateFile(0, random.nextLong(), 0));
    }

    /**
     * Notes that a node starts without the shared store. The directory forgets its counter, so that no later restore of
     * the database reverts what the node writes in this run.
     */
    public static void skip(Path directory) {
        DatabaseStateFile.read(directory)
                .filter(last -> last.counter() != 0)
                .ifPresent(last -> last.with(last.storeId(), 0).write(directory));
    }

    /**
     * Runs the check, and empties the directory if the table wins over it.
     *
     * @param owner reads the owner of the tables over the same connection
     * @throws NodeStartException if an operator must decide, or the database is needed and not available
     */
    public void run(TableOwnerCheck owner) {
        DatabaseStateFile checked = state;
        try {
            checked = check();
            owner.read(table.store());
        } catch (NodeStartException | StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            // The start goes on if the directory has no store id yet, or if the node restarts within its process: it
            // then behaves like a node that kept running.
            if (state.storeId() != 0 && config.view().storeId() == 0) {
                throw new NodeStartException(
                        NodeStartException.Kind.DATABASE_UNAVAILABLE,
                        "The data directory " + directory + " cannot be compared with the database: "
                                + SharedStoreCalls.rootMessage(e) + ".",
                        "Start the node again when the database is available and writable.",
                        e);
            }
            log.atDebug().setCause(e).log("The store id is read when the database is available");
        } finally {
            table.store().close();
        }
        checked.write(directory);
        config.view().setStoreId(checked.storeId());
    }

    private DatabaseStateFile check() {
        OnConflict chosen = config.policy().get().onConflict();
        StoreIdentity rows = table.read(state.directoryId());
        if (rows.counter(Kind.STORE, 0) > StoreIdentity.FORMAT) {
            throw new NodeStartException(
                    NodeStartException.Kind.DATABASE_MISMATCH,
                    "The tables have format " + rows.counter(Kind.STORE, 0) + ", which a later version wrote.",
                    "Start that version, or a later one.",
                    null);
        }
        if (chosen == OnConflict.RESET && (disk.isEmpty() || !hasLastWrite(readCurrent()))) {
            reset();
        } else if (state.storeId() != 0 && rows.storeId() != state.storeId()) {
            onOtherStore(rows, chosen);
        } else if (rows.counter(Kind.DIRECTORY, state.directoryId()) < state.counter()) {
            onCounterMissing(readCurrent(), chosen);
        } else if (rows.storeId() != 0) {
            return state.with(rows.storeId(), state.counter());
        }
        return state.with(readCurrent().storeId(), 0);
    }

    private StoreIdentity readCurrent() {
        for (int second = 0; second < WAIT_SECONDS; second++) {
            Optional<StoreIdentity> rows = table.readCurrent(state.directoryId(), random.nextLong() | 1);
            if (rows.isPresent()) {
                return rows.get();
            }
            sleep.accept(Duration.ofSeconds(1));
        }
        throw new IllegalStateException("reads go to a replica that lags");
    }

    /** Whether these are the tables that the directory last wrote to, if it has written to any. */
    private boolean hasLastWrite(StoreIdentity rows) {
        return state.storeId() == 0
                || (rows.storeId() == state.storeId()
                        && rows.counter(Kind.DIRECTORY, state.directoryId()) >= state.counter());
    }

    /**
     * Saves the directory's entries to a file, and clears the directory. One without entries is cleared too, because
     * its lineage may be that of other tables.
     */
    private void reset() {
        if (!disk.isEmpty()) {
            // The file has a name of its own: one named set-aside would be reported as a problem until it is deleted.
            Path prefix = directory.resolve(SqliteStore.DIRECTORY).resolve("reset-");
            Path file = StoreFiles.uniqueName(prefix, Instant.ofEpochMilli(table.now()), ".db");
            disk.store().backup(file);
            log.atInfo().log(
                    "The data directory last wrote to other tables, and barrel.p2p.jdbc.store.on-conflict is reset."
                            + " This node starts from the tables; it sets the directory's {} aside in {}",
                    Problem.count(disk.store().entries(), "entry"),
                    file);
        }
        disk.clear();
    }

    private void onOtherStore(StoreIdentity rows, @Nullable OnConflict chosen) {
        // A checkpoint that this node has left behind is no sign that its cluster uses the tables.
        boolean moved = table.isMove(
                state,
                config.reconcilePeriod(),
                (name, last) -> !last.node().equals(self) && last.hasLineageOf(disk.entries(name)));
        String cause = !moved && rows.storeId() == 0
                ? "The tables have entries but no store id, as when a backup from before the upgrade to release 4 is"
                        + " restored. The data directory " + directory + " has run with a later release."
                : "The data directory %s last ran with another database or cluster-name (store id %x)."
                        .formatted(directory, state.storeId());
        if (moved || require(chosen, cause) == OnConflict.MERGE) {
            table.write(Kind.IMPORTED.row(state.storeId(), table.now(), 0));
            logMerge(cause, surplus());
        } else {
            takeTable(cause, surplus());
        }
    }

    private static void logMerge(String cause, Map<String, List<ReplicaEntry>> surplus) {
        String counts = DurableStates.NAMES.stream()
                .map(name -> Problem.count(surplus.getOrDefault(name, List.of()).size(), "entry") + " of "
                        + DurableStates.noun(name))
                .collect(Collectors.joining(", and "));
        log.atLevel(surplus.isEmpty() ? Level.INFO : Level.WARN)
                .log(
                        "{} This is a move: its entries are merged into the table, which lacks {}. If a new database"
                                + " should be a fresh start, set barrel.p2p.jdbc.store.on-conflict=reset",
                        cause,
                        counts);
    }

    private static OnConflict require(@Nullable OnConflict chosen, String cause) {
        if (chosen == null) {
            throw new NodeStartException(
                    NodeStartException.Kind.DATABASE_MISMATCH,
                    cause + " Its maps, reminders and jobs may be those of another environment.",
                    "Check the URL of the database. If it is right, start once with"
                            + " barrel.p2p.jdbc.store.on-conflict=table to set the directory's entries aside, or with"
                            + " barrel.p2p.jdbc.store.on-conflict=merge to add them to this database."
                            + " In development, keep barrel.p2p.jdbc.store.on-conflict=reset, so that the tables"
                            + " always decide.",
                    null);
        }
        return chosen;
    }

    private void onCounterMissing(StoreIdentity rows, @Nullable OnConflict chosen) {
        long lost = state.counter();
        OptionalLong since = rows.lostSince(state.directoryId(), lost);
        boolean diverged = since.isPresent() || rows.isUnknown(state.directoryId(), lost);
        Map<String, List<ReplicaEntry>> surplus = diverged ? surplus() : Map.of();
        if (surplus.isEmpty()) {
            return;
        }
        String cause;
        OnConflict verdict;
        if (since.isEmpty()) {
            cause = "The database has no record of the data directory " + directory
                    + ", which ran with a copy of it, or is younger than a restored backup.";
            verdict = require(chosen, cause);
        } else {
            cause = IdentityTable.describeLoss(since.getAsLong(), lost);
            verdict = Optional.ofNullable(chosen)
                    .or(() -> rows.verdict(state.directoryId(), lost))
                    .orElseGet(this::awaitVerdict);
            if (rows.verdict(state.directoryId(), lost).isEmpty()) {
                table.recordLoss(verdict, since.getAsLong(), lost);
            }
        }
        if (verdict == OnConflict.TABLE) {
            takeTable(cause, surplus);
        } else {
            log.atWarn().log("{} The data directory {} is merged into it", cause, directory);
        }
    }

    /**
     * Waits for a running member to record what is to happen with the lost commits; without one, the table wins. The
     * table of nodes cannot show who runs, because its rows are those of the backup.
     */
    private OnConflict awaitVerdict() {
        log.atInfo().log(
                "The data directory is ahead of the database. Waiting {} s for a sign of running members",
                WAIT_SECONDS);
        Optional<OnConflict> verdict = Optional.empty();
        for (int second = 0; second < WAIT_SECONDS && verdict.isEmpty(); second++) {
            sleep.accept(Duration.ofSeconds(1));
            verdict = table.readAll(state.directoryId()).verdict(state.directoryId(), state.counter());
        }
        return verdict.orElse(OnConflict.TABLE);
    }

    /** The entries that the table lacks or has in an older version, by the name of their state. */
    private Map<String, List<ReplicaEntry>> surplus() {
        Map<String, List<ReplicaEntry>> surplus = new LinkedHashMap<>();
        for (String name : DurableStates.NAMES) {
            Map<ByteString, ReplicaEntry> ahead = new LinkedHashMap<>();
            disk.entries(name).forEach(entry -> ahead.put(entry.key(), entry));
            ahead.remove(ByteString.EMPTY);
            for (List<Integer> page : SharedStore.Digest.pages(table.store().digests(name))) {
                for (SharedRow row : table.store().read(name, page)) {
                    ahead.computeIfPresent(row.entry().key(), (key, entry) -> row.isOlderThan(entry) ? entry : null);
                }
            }
            if (!ahead.isEmpty()) {
                surplus.put(name, List.copyOf(ahead.values()));
            }
        }
        return surplus;
    }

    private void takeTable(String cause, Map<String, List<ReplicaEntry>> surplus) {
        List<String> files = new ArrayList<>();
        surplus.forEach((name, entries) -> {
            files.add(Problem.count(entries.size(), "entry") + " of " + DurableStates.noun(name) + " in "
                    + disk.store().setAside(name, entries));
            config.view().onSetAside(entries.size());
        });
        if (!files.isEmpty()) {
            IncidentFile.in(directory)
                    .add(cause
                            + " This node has taken the table, and set aside the changes that only its directory had: "
                            + String.join(", and ", files) + ". Import a file to bring them back.");
        }
        disk.clear();
    }
}
