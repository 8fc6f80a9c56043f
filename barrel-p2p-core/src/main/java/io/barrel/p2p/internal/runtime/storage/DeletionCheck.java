package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.disk.DataDirectory;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.store.StoreException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Fails a node whose data directory, or the directory of its store, was deleted while it runs. Reads the disk. Any
 * thread but the loop may call it.
 *
 * @param failed stops the node
 */
public record DeletionCheck(DataDirectory data, EntryStore store, Consumer<Throwable> failed) {

    /** Fails the node if a directory is gone, and then returns why nothing must be written. */
    public Optional<StoreException> run() {
        boolean whole = data.isDeleted();
        if (!whole && !store.isDeleted()) {
            return Optional.empty();
        }
        Path directory = (whole ? data.path() : data.path().resolve(SqliteStore.DIRECTORY)).toAbsolutePath();
        String problem = "The directory " + directory + (whole ? " or its lock file" : "")
                + " was deleted or replaced while the node ran.";
        String remedy = "Set barrel.p2p.data-dir to a directory that no deployment or clean-up job deletes, and restart"
                + " the application. The node then copies its maps and reminders from the other nodes or the database."
                + " If there are none, import a backup.";
        failed.accept(new NodeStartException(NodeStartException.Kind.DIRECTORY_NOT_WRITABLE, problem, remedy, null));
        return Optional.of(new StoreException(StoreException.Reason.FAILED, problem + " " + remedy, null));
    }
}
