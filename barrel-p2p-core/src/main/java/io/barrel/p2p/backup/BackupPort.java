package io.barrel.p2p.backup;

import io.barrel.p2p.replica.PartPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** What {@link BackupsClient} needs from a running node. Any thread but the loop. */
public interface BackupPort extends PartPort {

    /** As {@link io.barrel.p2p.store.EntryStore#backup}. */
    void backup(Path to);

    /** Waits until a future is done, by the clock of the node, which a test kit may have to advance. */
    void await(CompletableFuture<?> future, Duration atMost)
            throws InterruptedException, ExecutionException, TimeoutException;
}
