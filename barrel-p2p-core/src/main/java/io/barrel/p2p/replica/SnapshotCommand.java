package io.barrel.p2p.replica;

import java.util.ArrayList;
import java.util.List;

/** Collects the entries that a state holds at one moment. They are shared, so it costs one reference for each. */
public final class SnapshotCommand implements Command {

    private final String part;
    private final boolean withArchived;
    private final List<ReplicaEntry> entries = new ArrayList<>();

    /** Creates a command for a state. */
    public SnapshotCommand(String part, boolean withArchived) {
        this.part = part;
        this.withArchived = withArchived;
    }

    @Override
    public String part() {
        return part;
    }

    /** It writes nothing, so a stopping node still applies it. There is one at a time. */
    @Override
    public boolean mustBeTaken() {
        return true;
    }

    /** Applies it. On the loop. */
    public Answer apply(Replica replica) {
        replica.forEach(entry -> {
            if (withArchived || !entry.isArchived()) {
                entries.add(entry);
            }
        });
        return Answer.DONE;
    }

    /** The entries, once the command has completed. The list belongs to the caller. */
    public List<ReplicaEntry> entries() {
        return entries;
    }
}
