package io.barrel.p2p.internal.protocol.replica;

import java.util.ArrayList;
import java.util.List;

/** Collects the entries that a state holds at one moment. They are shared, so it costs one reference for each. */
public final class SnapshotCommand implements StateCommand {

    private final String stateName;
    private final boolean withArchived;
    private final List<ReplicaEntry> entries = new ArrayList<>();
    private long outdatedSince;

    /** Creates a command for a state. */
    public SnapshotCommand(String stateName, boolean withArchived) {
        this.stateName = stateName;
        this.withArchived = withArchived;
    }

    /**
     * The time of the snapshot that a store file holds of a state, in milliseconds since 1970; 0 if it is unknown.
     *
     * @param history the entry of that state which has no key
     */
    public static long timeOf(ReplicaEntry history) {
        return ReplicaHistory.upToDateUntil(history);
    }

    @Override
    public String stateName() {
        return stateName;
    }

    /** It writes nothing, so a stopping node still applies it. There is one at a time. */
    @Override
    public boolean isMandatory() {
        return true;
    }

    /** Applies it. On the loop. */
    public CommandResult apply(Replica replica) {
        outdatedSince = replica.outdatedSince();
        replica.forEach(entry -> {
            if (withArchived || !entry.isArchived()) {
                entries.add(entry);
            }
        });
        return CommandResult.DONE;
    }

    /** The time of the snapshot, once the command has completed: {@code now}, unless the copy is outdated. */
    public long time(long now) {
        return outdatedSince == 0 ? now : outdatedSince;
    }

    /** The entries, once the command has completed. The list belongs to the caller. */
    public List<ReplicaEntry> entries() {
        return entries;
    }
}
