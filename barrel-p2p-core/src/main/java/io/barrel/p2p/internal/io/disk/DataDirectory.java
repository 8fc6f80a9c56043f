package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.internal.base.clock.HumanDuration;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory of a node: its lock, its name ({@code node.name}) and its state ({@code node.state}: name, last
 * incarnation, high water of the hybrid clock). Used by one node at a time.
 *
 * <p>Blocks on the disk. The thread that starts the node uses it, and then the {@code -disk} thread; its monitor guards
 * the state and is held while that is written.
 */
public final class DataDirectory implements AutoCloseable {

    private static final String NAME_FILE = "node.name";
    private static final String STATE_FILE = "node.state";
    private static final int MAX_BYTES = 1_024;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    private final Path path;
    private final SecureFiles files;
    private final DirectoryLock lock;
    private @Nullable NodeStateFile state;

    private DataDirectory(Path path, SecureFiles files, DirectoryLock lock) {
        this.path = path;
        this.files = files;
        this.lock = lock;
    }

    /**
     * Creates the directory if it is missing, readable by its owner only, and locks it. An existing directory keeps its
     * permissions.
     *
     * @throws NodeStartException if it is locked, cannot be written, or holds a damaged state
     */
    public static DataDirectory open(Path path) {
        return open(path, new SecureFiles());
    }

    static DataDirectory open(Path path, SecureFiles files) {
        DirectoryLock lock;
        try {
            files.createMissing(path.toAbsolutePath());
            lock = DirectoryLock.take(path);
        } catch (IOException e) {
            throw notWritable(path, e);
        }
        DataDirectory directory = new DataDirectory(path, files, lock);
        boolean opened = false;
        try {
            directory.state = directory.readState();
            NativeDirectory.clean(path);
            opened = true;
            return directory;
        } finally {
            if (!opened) {
                directory.close();
            }
        }
    }

    /** The directory. */
    public Path path() {
        return path;
    }

    /** Whether it was deleted or emptied since it was opened. Any thread. */
    public boolean isDeleted() {
        return lock.isLost() && Files.notExists(path.resolve(NAME_FILE));
    }

    /**
     * The node's name. A configured name takes precedence; without one, the node has the stored name, or otherwise a
     * derived one. The first name is stored, on disk before this returns, so that a copy of the directory is the same
     * node whatever its configuration says.
     *
     * @throws NodeStartException if {@code node.name} is damaged or cannot be written, or if the directory's state
     *     belongs to a node of another name
     */
    public synchronized NodeId nodeName(Optional<NodeId> configured, Supplier<NodeId> derived) {
        Path file = path.resolve(NAME_FILE);
        NodeId name = configured.or(() -> storedName(file)).orElseGet(derived);
        checkOwner(name);
        if (Files.notExists(file)) {
            try {
                files.write(file, (name.value() + '\n').getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                throw notWritable(path, e);
            }
        }
        return name;
    }

    /** A timestamp that no timestamp of an earlier run exceeds, as far as it was saved; 0 at the first start. */
    public synchronized long highWater() {
        return state == null ? 0 : state.highWater();
    }

    /** The incarnation this node runs as, or last ran as; 0 at the first start. */
    synchronized long incarnation() {
        return state == null ? 0 : state.incarnation();
    }

    /**
     * Begins a new incarnation, later than all before and on disk before this returns. State from a time when the clock
     * was ahead is discarded, because no other node accepts an incarnation that lies in its future.
     *
     * @param self this node's name
     * @param clock decides whether the stored state lies in the future, and continues from it if not
     * @param micros the microsecond within the millisecond, which tells apart copies that start together
     * @throws NodeStartException as {@link #nextIncarnation(NodeId, long)}
     */
    public synchronized long nextIncarnation(NodeId self, HybridClock clock, int micros) {
        checkOwner(self);
        long latest = Math.max(incarnation(), highWater());
        if (state != null && latest > clock.limit()) {
            log.atInfo()
                    .addKeyValue("node", self)
                    .log(
                            "{} ran before with its clock {} ahead of the current time: the incarnation and the"
                                    + " timestamps of that run are discarded",
                            self,
                            HumanDuration.of(clock.aheadMillis(latest)));
            state = state.upTo(clock.limit());
        }
        // Two copies of a directory that start before its high water would get the same incarnation. This offset grows
        // with the wall clock, by a millisecond in a second, so that the later start gets the greater one.
        long offset = (clock.limit() - highWater()) / 1_000;
        clock.advanceTo(highWater() + offset);
        return nextIncarnation(self, clock.now() + micros);
    }

    /**
     * Begins a new incarnation: the greater of the clock and the last incarnation plus one, on disk on return.
     *
     * @param self this node's name
     * @param hlcNow a fresh timestamp of the hybrid clock, already advanced to {@link #highWater}
     * @throws NodeStartException if it cannot be written, or if the directory's state belongs to a node of another name
     */
    synchronized long nextIncarnation(NodeId self, long hlcNow) {
        checkOwner(self);
        long next = Math.max(hlcNow, incarnation() + 1);
        try {
            save(new NodeStateFile(self, next, Math.max(highWater(), hlcNow)));
        } catch (IOException e) {
            throw notWritable(path, e);
        }
        return next;
    }

    /**
     * Exceeds an incarnation of this node that other nodes know: continues with that plus one, on disk before this
     * returns. Changes nothing if this node's is greater already.
     *
     * @return the incarnation to run as
     * @throws MalformedInputException if nothing comes after {@code known}
     * @throws IOException if it cannot be written
     */
    public synchronized long adoptIncarnation(long known) throws IOException {
        NodeStateFile current = running();
        if (known >= Long.MAX_VALUE - 1) {
            throw new MalformedInputException("no incarnation comes after " + known);
        }
        if (known >= current.incarnation()) {
            save(new NodeStateFile(current.name(), known + 1, current.highWater()));
        }
        return incarnation();
    }

    /**
     * Continues with an incarnation that may be lower than the previous one, because that lies in the future. On disk
     * when this returns.
     *
     * @throws IOException if it cannot be written
     */
    public synchronized void resetIncarnation(long incarnation) throws IOException {
        save(new NodeStateFile(running().name(), incarnation, incarnation));
    }

    /**
     * Stores a high water of the hybrid clock for the next start, on disk when this returns. Does nothing if a greater
     * one is stored.
     *
     * @throws IOException if it cannot be written
     */
    synchronized void saveHighWater(long timestamp) throws IOException {
        NodeStateFile current = running();
        if (timestamp > current.highWater()) {
            save(new NodeStateFile(current.name(), current.incarnation(), timestamp));
        }
    }

    /** Keeps this directory out of git, and the directories of keys too, wherever they are; they need not exist. */
    public void keepOutOfGit(List<Path> keyDirectories) {
        GitIgnore.write(path, keyDirectories);
    }

    /** Releases the lock. */
    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException("the lock of " + path + " could not be released", e);
        }
    }

    private NodeStateFile running() {
        if (state == null) {
            throw new IllegalStateException("no incarnation has begun");
        }
        return state;
    }

    private void save(NodeStateFile next) throws IOException {
        if (isDeleted()) {
            // Without the name and the keys beside it, the file would make the next start fail.
            throw new IOException(path + " was deleted");
        }
        files.write(path.resolve(STATE_FILE), next.format());
        state = next;
    }

    private void checkOwner(NodeId name) {
        if (state != null && !state.name().equals(name)) {
            throw new NodeStartException(
                    Kind.UNREADABLE_FILE,
                    "The data directory " + path + " belongs to node " + state.name() + ", not to " + name + ".",
                    "Set barrel.p2p.node-name to " + state.name() + ", or give " + name
                            + " a directory of its own with barrel.p2p.data-dir.",
                    null);
        }
    }

    private static Optional<NodeId> storedName(Path file) {
        try {
            return Optional.ofNullable(read(file, NodeStateFile.HEADER)).map(text -> NodeId.of(UserText.value(text)));
        } catch (MalformedInputException e) {
            throw damaged(file, e);
        }
    }

    private @Nullable NodeStateFile readState() {
        Path file = path.resolve(STATE_FILE);
        String text = read(file, NodeStateFile.HEADER);
        try {
            return text == null ? null : NodeStateFile.parse(text);
        } catch (MalformedInputException e) {
            throw damaged(file, e);
        }
    }

    static @Nullable String read(Path file, String header) {
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return UserText.decode(
                    FormatVersion.requireSupported(file, SecureFiles.readBounded(file, MAX_BYTES), header));
        } catch (IOException e) {
            throw SecureFiles.unreadable(file, e);
        } catch (MalformedInputException e) {
            throw damaged(file, e);
        }
    }

    static NodeStartException damaged(Path file, MalformedInputException cause) {
        return new NodeStartException(
                Kind.UNREADABLE_FILE,
                "The file " + file + " cannot be read: " + cause.getMessage() + ".",
                "Restore it from a backup, or delete it if this node may start as a new one.",
                cause);
    }

    static NodeStartException notWritable(Path path, IOException cause) {
        return new NodeStartException(
                Kind.DIRECTORY_NOT_WRITABLE,
                "The data directory " + path + " cannot be created or written: " + cause + ".",
                FullDisk.remedy(
                        cause,
                        path,
                        "Give the user that runs this process write access, or set another directory with"
                                + " barrel.p2p.data-dir."),
                cause);
    }
}
