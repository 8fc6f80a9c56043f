package io.barrel.p2p.backup;

import io.barrel.p2p.internal.base.InternalApi;
import java.util.List;

/** What became of the lines of an import. Each line counts once, except marks and blank lines. Immutable. */
public final class ImportResult {

    /** How many refused lines are named at most. */
    public static final int MAX_REFUSALS = 1_000;

    private final long imported;
    private final long unchanged;
    private final long superseded;
    private final long expired;
    private final long outdated;
    private final long refused;
    private final List<RefusedLine> refusals;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public ImportResult(
            long imported,
            long unchanged,
            long superseded,
            long expired,
            long outdated,
            long refused,
            List<RefusedLine> refusals) {
        this.imported = imported;
        this.unchanged = unchanged;
        this.superseded = superseded;
        this.expired = expired;
        this.outdated = outdated;
        this.refused = refused;
        this.refusals = refusals;
    }

    /** How many were written. */
    public long imported() {
        return imported;
    }

    /** How many the node had already. */
    public long unchanged() {
        return unchanged;
    }

    /** How many lost against a later write or removal. */
    public long superseded() {
        return superseded;
    }

    /** How many were values whose time to live had ended. */
    public long expired() {
        return expired;
    }

    /**
     * How many were skipped because they may have been removed since: the cluster lacks them, and has dropped a
     * tombstone that is newer than both the line and its file. {@link ImportMode#INCLUDE_OUTDATED} imports them.
     *
     * @since 0.1.0+10
     */
    public long outdated() {
        return outdated;
    }

    /** How many were refused. A file that is empty, compressed or a backup counts as one refused line. */
    public long refused() {
        return refused;
    }

    /** The first {@value #MAX_REFUSALS} lines that were refused, in their order. */
    public List<RefusedLine> refusals() {
        return refusals;
    }

    @Override
    public String toString() {
        return imported + " imported, " + unchanged + " unchanged, " + superseded + " superseded, " + expired
                + " expired, " + outdated + " outdated, " + refused + " refused";
    }
}
