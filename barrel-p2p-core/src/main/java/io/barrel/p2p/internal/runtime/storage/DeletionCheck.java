package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.disk.DataDirectory;
import io.barrel.p2p.store.StoreException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Fails a node whose data directory was deleted while it runs. Reads the disk. Any thread but the loop may call it.
 *
 * @param enabled false in a Spring test, whose cached context outlives a temporary directory
 * @param failed stops the node
 */
public record DeletionCheck(DataDirectory data, boolean enabled, Consumer<Throwable> failed) {

    /** Fails the node if the directory is gone, and then returns why nothing must be written. */
    public Optional<StoreException> run() {
        if (!enabled || !data.isDeleted()) {
            return Optional.empty();
        }
        String problem = "The data directory " + data.path().toAbsolutePath() + " was deleted while the node ran.";
        String action = "Set barrel.p2p.data-dir to a directory that no deployment or clean-up job deletes, and restart"
                + " the application. The node then copies its maps and reminders from the other nodes or the database."
                + " If there are none, import a backup.";
        failed.accept(new NodeStartException(NodeStartException.Kind.DIRECTORY_NOT_WRITABLE, problem, action, null));
        return Optional.of(new StoreException(StoreException.Reason.FAILED, problem + " " + action, null));
    }
}
