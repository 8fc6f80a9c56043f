package io.barrel.p2p.internal.io.storage;

import io.barrel.p2p.internal.node.EntryChange;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The entries of a database that could be read, and whether others could not. Costs one reference for each entry. Of
 * two rows with the same key, the greater entry counts.
 */
final class LoadedRows {

    /** SQLite's code for a file that it may not write. */
    static final int READ_ONLY = 8;

    /** SQLite's code for a full disk. */
    static final int FULL = 13;

    /** SQLite's code for a file that another connection has locked. */
    static final int BUSY = 5;

    private static final int ERROR = 1;
    private static final int CORRUPT = 11;

    /** SQLite's codes for a damaged file: it is corrupt, has another format, or is no database. */
    private static final Set<Integer> DAMAGE = Set.of(CORRUPT, 24, 26);

    /** Of the failures with the generic code, those that show a damaged header or schema. */
    private static final Pattern DAMAGED_SCHEMA =
            Pattern.compile("no such (table|column)|has no column|unsupported file format");

    private static final Comparator<ReplicaEntry> BY_KEY =
            Comparator.comparing(ReplicaEntry::key, ByteString.unsignedLexicographicalComparator());

    /** Of the entries of one key, the one that counts comes first. */
    private static final Comparator<ReplicaEntry> ORDER =
            BY_KEY.thenComparing(Comparator.reverseOrder()).thenComparing(entry -> !entry.isArchived());

    private final Map<String, List<ReplicaEntry>> entries = new LinkedHashMap<>();

    /** The entries that won against another row of their key. */
    private final List<EntryChange> winners = new ArrayList<>();

    private boolean sorted;
    private boolean damaged;

    /** Whether a failure means that the file is damaged, and not that it cannot be used now. */
    static boolean isDamage(SQLException failure) {
        return failure.getErrorCode() == ERROR
                ? DAMAGED_SCHEMA.matcher(String.valueOf(failure.getMessage())).find()
                : DAMAGE.contains(failure.getErrorCode());
    }

    /** Creates a failure that counts as damage. */
    static SQLException damage(String problem) {
        return new SQLException(problem, null, CORRUPT);
    }

    void add(String stateName, ReplicaEntry entry) {
        entries.computeIfAbsent(stateName, key -> new ArrayList<>()).add(entry);
        sorted = false;
    }

    /** Sorts the entries and removes duplicates. */
    private void sort() {
        entries.forEach((stateName, rows) -> {
            rows.sort(ORDER);
            int kept = 1;
            for (int i = 1; i < rows.size(); i++) {
                ReplicaEntry last = rows.get(kept - 1);
                if (!rows.get(i).key().equals(last.key())) {
                    rows.set(kept++, rows.get(i));
                } else if (!damaged) {
                    winners.add(new EntryChange(stateName, last.key(), last));
                }
            }
            rows.subList(kept, rows.size()).clear();
        });
        sorted = true;
    }

    /** The changes that remove the second row of each key that has two, as after a downgrade. */
    List<EntryChange> repairs() {
        entries();
        return winners;
    }

    /** Records damage if a condition does not hold. */
    void markDamagedUnless(boolean intact) {
        damaged |= !intact;
    }

    /** Records the damage if a failure means damage; otherwise throws the failure. */
    void expectDamage(SQLException failure) throws SQLException {
        if (!isDamage(failure)) {
            throw failure;
        }
        damaged = true;
    }

    boolean isDamaged() {
        return damaged;
    }

    /** How many entries there are that have a key. */
    int size() {
        return entries().values().stream()
                .mapToInt(rows -> rows.size() - (rows.get(0).key().isEmpty() ? 1 : 0))
                .sum();
    }

    /** The entries of each replicated state, sorted by key. */
    Map<String, List<ReplicaEntry>> entries() {
        if (!sorted) {
            sort();
        }
        return entries;
    }
}
