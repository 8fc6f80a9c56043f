package io.barrel.p2p.discovery;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.io.discovery.BoundedFile;
import io.barrel.p2p.internal.io.discovery.EndpointDirectory;
import io.barrel.p2p.internal.io.discovery.EndpointDirectory.Entry;
import io.barrel.p2p.internal.io.discovery.EndpointFile;
import io.barrel.p2p.internal.io.discovery.StaleEndpoint;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory shared by nodes, local or on a network file system, where each keeps one small file with its name and
 * address, and renews it every ten minutes.
 *
 * <p>Reads the 1,024 newest files and as many of the others, and uses those that are well-formed; others are logged
 * once per file and change. Files written within the last half hour come first, the oldest of them before all: nodes
 * that start together write their own file before they look, so all but the first then try the first. It follows no
 * symbolic links. Write access to the directory decides which nodes are contacted, not which are trusted: peers still
 * authenticate.
 *
 * <p>Blocks on the file system; one thread at a time, as every backend.
 *
 * <p>The file is {@code <node>.endpoint}, at most 1 KiB, with the lines {@code barrel-p2p endpoint 1}, {@code node
 * <name>} and {@code address <host>:<port>}. On Linux, a line {@code host <digest>} follows. A name with an upper-case
 * letter or more than 200 bytes is shortened and gets a tilde and a digest, for file systems that ignore case. A node
 * without write access finds others, but is not found. Members delete files that are a day older than their own if the
 * node is not in the member list and does not answer. Ages are compared between files, so clock differences do not
 * matter. Any file may be deleted: a running node writes its own again.
 */
public final class FileDiscovery extends GradualDiscovery {

    private static final Logger LOG = LoggerFactory.getLogger(FileDiscovery.class);

    /** The most files that one look-up names in the log. */
    private static final int MAX_WARNINGS = 16;

    private static final int MAX_WARNED = 4_096;

    private final Path directory;
    private final EndpointDirectory files;
    private @Nullable NodeId self;
    /** Files that were ignored with a warning, and when they were written. */
    private final Map<Path, FileTime> warned = new LruMap<>(MAX_WARNED);

    /**
     * A backend on that directory.
     *
     * @param directory created at the first announcement if missing; if it exists, its permissions stay as they are
     */
    public FileDiscovery(Path directory) {
        this.directory = directory;
        this.files = new EndpointDirectory(directory);
    }

    @Override
    public String name() {
        return "file";
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public Path directory() {
        return directory.toAbsolutePath().normalize();
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public boolean isWithin(Path parent) {
        return directory().startsWith(parent.toAbsolutePath().normalize());
    }

    /**
     * The nodes with a file in the directory, those that most likely run first, without this one; none if there is no
     * directory yet.
     */
    @Override
    public List<Contact> contacts() throws IOException {
        List<Contact> contacts = new ArrayList<>();
        report(contacts::add);
        return contacts;
    }

    /**
     * Not API.
     *
     * @hidden
     */
    @Override
    @InternalApi
    public void report(Consumer<Contact> found) throws IOException {
        int bad = 0;
        for (Entry file : files.toTry(self == null ? null : fileOf(self))) {
            try {
                Peer peer = EndpointFile.parse(read(file.file()), nameOf(file));
                if (!peer.node().equals(self)) {
                    found.accept(new Contact(peer.node(), peer.address()));
                }
            } catch (NoSuchFileException e) {
                LOG.debug("{} was withdrawn meanwhile", file.file());
            } catch (ClosedByInterruptException e) {
                throw e;
            } catch (IOException | MalformedInputException e) {
                if (!file.modified().equals(warned.put(file.file(), file.modified())) && ++bad <= MAX_WARNINGS) {
                    warn(file, e);
                }
            }
        }
        if (bad > MAX_WARNINGS) {
            LOG.atWarn()
                    .addKeyValue("directory", directory)
                    .log("{} more endpoint files in {} are ignored", bad - MAX_WARNINGS, directory);
        }
    }

    /**
     * Writes {@code <node>.endpoint}, atomically.
     *
     * @throws IOException if the directory cannot be created or written
     */
    @Override
    public void announce(Peer peer) throws IOException {
        self = peer.node();
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        // CREATE_NEW follows no link planted under that name.
        Path temporary = temporaryOf(peer.node());
        Files.deleteIfExists(temporary);
        Files.write(
                temporary,
                EndpointFile.format(peer).getBytes(StandardCharsets.US_ASCII),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE);
        Files.move(temporary, fileOf(peer.node()), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void withdraw(NodeId node) throws IOException {
        Files.deleteIfExists(fileOf(node));
    }

    /**
     * A file that another host than that of this node has renewed within the last half hour.
     *
     * @hidden
     */
    @InternalApi
    public Optional<Path> fileOfAnotherHost(NodeId node) throws IOException {
        for (Entry file : files.fresh(fileOf(node))) {
            try {
                if (EndpointFile.isOfAnotherHost(read(file.file()), nameOf(file), node)) {
                    return Optional.of(file.file());
                }
            } catch (IOException | MalformedInputException e) {
                LOG.debug("The host of {} is unknown: {}", file.file(), FileProblem.of(e));
            }
        }
        return Optional.empty();
    }

    /**
     * Some files that were written at least a day before this node's own; none while this node has no file.
     *
     * @hidden
     */
    @InternalApi
    public List<StaleEndpoint> outdated() throws IOException {
        List<StaleEndpoint> outdated = new ArrayList<>();
        for (Entry file : self == null ? List.<Entry>of() : files.outdated(fileOf(self))) {
            try {
                Peer peer = EndpointFile.parse(read(file.file()), nameOf(file));
                outdated.add(new StaleEndpoint(new Contact(peer.node(), peer.address()), file.modified()));
            } catch (ClosedByInterruptException e) {
                throw e;
            } catch (IOException | MalformedInputException e) {
                LOG.debug("{} is not removed: {}", file.file(), FileProblem.of(e));
            }
        }
        return outdated;
    }

    /**
     * Deletes a file of {@link #outdated}, unless it was written since.
     *
     * @hidden
     */
    @InternalApi
    public void remove(StaleEndpoint outdated) throws IOException {
        NodeId node = outdated.contact().node();
        if (node == null) {
            return;
        }
        Entry now = files.entry(fileOf(node));
        if (now != null && now.modified().equals(outdated.modified())) {
            Files.deleteIfExists(now.file());
            Files.deleteIfExists(temporaryOf(node));
            LOG.atInfo()
                    .addKeyValue("filePath", now.file())
                    .log(
                            "Removed {}, written at {}: no node answers at {}",
                            now.file(),
                            outdated.modified(),
                            outdated.contact().address());
        }
    }

    private Path fileOf(NodeId node) {
        return directory.resolve(EndpointFile.nameOf(node));
    }

    /** One fixed name per node, so that a crash leaves at most one. */
    private Path temporaryOf(NodeId node) {
        return directory.resolve("." + EndpointFile.nameOf(node) + ".tmp");
    }

    private static String nameOf(Entry file) {
        return String.valueOf(file.file().getFileName());
    }

    private static String read(Path file) throws IOException {
        // Opening a pipe would block, and a link could lead out of the directory.
        if (!EndpointDirectory.attributes(file).isRegularFile()) {
            throw new IOException("it is not a regular file");
        }
        return BoundedFile.read(file, EndpointFile.MAX_BYTES, LinkOption.NOFOLLOW_LINKS);
    }

    private static void warn(Entry file, Exception problem) {
        String reason = LogSafeText.of(
                problem instanceof FileSystemException failure
                        ? FileProblem.reason(failure)
                        : String.valueOf(problem.getMessage()));
        // Anybody who can write to the directory chooses the name.
        String path = LogSafeText.of(file.file().toString());
        LOG.atWarn()
                .addKeyValue("filePath", path)
                .addKeyValue("reason", reason)
                .log("endpoint file {} is ignored: {}", path, reason);
    }
}
