package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.storage.SqliteStore;
import io.barrel.p2p.internal.protocol.replica.ImportCommand;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.map.MapChange;
import io.barrel.p2p.internal.state.reminder.ApplyCommand;
import io.barrel.p2p.internal.state.reminder.ReminderCommand;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.store.StoreException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A data directory that nobody has chosen, and that is lost with its container. A node with this option stores no value
 * of a map and no reminder.
 */
public record ContainerDirectory(Path path) implements PartConfig {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    /** The file systems in which container engines stack the layers of an image. */
    private static final Set<String> UNION_FILE_SYSTEMS = Set.of("overlay", "overlayfs", "aufs", "fuse.fuse-overlayfs");

    /** The PID namespace of a host, whose number is a constant of Linux ({@code PROC_PID_INIT_INO}). */
    private static final String HOST_PID_NAMESPACE = "pid:[4026531836]";

    private static final String ACTION = "Mount a volume and set barrel.p2p.data-dir to a directory on it, or keep the"
            + " data in your database with barrel.p2p.jdbc.enabled=true. To accept the loss, set"
            + " barrel.p2p.data-dir=data.";

    /** Whether a data directory below the working directory is certainly on a container's own file system. */
    public static boolean isOnContainerFileSystem(Path directory) {
        Path working = Path.of("").toAbsolutePath();
        Path existing = Stream.of(directory.resolve(SqliteStore.DIRECTORY), directory)
                .filter(Files::exists)
                .findFirst()
                .orElse(working);
        try {
            FileStore disk = Files.getFileStore(existing);
            // A mount of its own is a volume, whatever file system its host has.
            return UNION_FILE_SYSTEMS.contains(disk.type())
                    && disk.equals(Files.getFileStore(working))
                    && isInContainer();
        } catch (IOException e) {
            log.atDebug().setCause(e).log("The file system of {} is not known", directory);
            return false;
        }
    }

    /** A host can have an overlay as its root too. Docker and Podman leave a file, also in the host's namespace. */
    private static boolean isInContainer() throws IOException {
        return Files.exists(Path.of("/.dockerenv"))
                || Files.exists(Path.of("/run/.containerenv"))
                || !Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))
                        .toString()
                        .equals(HOST_PID_NAMESPACE);
    }

    /** Whether a command stores what is meant to outlive the node. */
    public static boolean storesValue(StateCommand command) {
        return command instanceof MapChange.Put put
                ? !put.ephemeral()
                : command instanceof ReminderCommand.Set
                        || command instanceof ApplyCommand
                        || command instanceof ImportCommand;
    }

    /** Refuses the start of an application that is known to use maps or reminders. */
    public NodeStartException startFailure() {
        return new NodeStartException(NodeStartException.Kind.UNSAFE_CONFIGURATION, problem(), ACTION, null);
    }

    /** Refuses a write of an application whose start did not show that it uses them. */
    public StoreException writeFailure() {
        return new StoreException(StoreException.Reason.FAILED, problem() + " " + ACTION, null);
    }

    private String problem() {
        return "This application uses maps or reminders, which would be lost when its container is replaced:"
                + " barrel.p2p.data-dir is not set, and its default, " + path.toAbsolutePath()
                + ", is on the container's own file system.";
    }
}
