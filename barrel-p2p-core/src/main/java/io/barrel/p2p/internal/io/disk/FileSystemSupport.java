package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What a POSIX file system supports, probed after a failure: those of Windows shares, Azure Files and WSL do not keep
 * file modes, and some cannot fsync a directory. Any thread may probe; a concurrent map holds the results.
 *
 * @param keepsModes whether a file has the mode it is given
 * @param forcesDirectories whether a directory can be flushed to the disk
 */
public record FileSystemSupport(boolean keepsModes, boolean forcesDirectories) {

    /** At most one for each file system that a node has directories on. */
    private static final Map<FileStore, FileSystemSupport> KNOWN = new ConcurrentHashMap<>();

    /**
     * The limits of the file system of a directory.
     *
     * @throws IOException if no file can be written there
     */
    static FileSystemSupport of(Path directory) throws IOException {
        FileStore disk = Files.getFileStore(directory);
        FileSystemSupport known = KNOWN.get(disk);
        if (known != null) {
            return known;
        }
        FileSystemSupport found = probe(directory);
        KNOWN.put(disk, found);
        return found;
    }

    private static FileSystemSupport probe(Path directory) throws IOException {
        FileAttribute<?> mode = PosixFilePermissions.asFileAttribute(PlatformFileOperations.OWNER_FILE);
        Path probe = Files.createTempFile(directory, "probe", SecureFiles.TEMPORARY, mode);
        try {
            Files.write(probe, new byte[1]);
            try (FileChannel channel = FileChannel.open(probe, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            return new FileSystemSupport(
                    SecureFiles.OWNER_ONLY.containsAll(Files.getPosixFilePermissions(probe)), canForce(directory));
        } finally {
            Files.delete(probe);
        }
    }

    private static boolean canForce(Path directory) {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The risk for the keys in a directory, if its file system has turned out to lack something. */
    public static Optional<Problem> problem(Path directory) {
        FileSystemSupport known;
        try {
            known = KNOWN.isEmpty() ? null : KNOWN.get(Files.getFileStore(directory));
        } catch (IOException e) {
            // A file system that cannot be identified has not been probed either.
            return Optional.empty();
        }
        if (known == null || (known.keepsModes && known.forcesDirectories)) {
            return Optional.empty();
        }
        StringJoiner cause = new StringJoiner(". It ", "The file system of " + directory + " ", ".");
        if (!known.keepsModes) {
            cause.add("does not keep file modes: everybody who can enter the directory can read and replace the keys");
        }
        if (!known.forcesDirectories) {
            cause.add("cannot flush a directory to the disk: a power failure may undo the last change of a key or pin");
        }
        return Optional.of(ProblemCode.GUARANTEE_WEAKENED
                .warning("file-system", cause.toString(), "Move the directory to a local disk or a block volume.")
                .withKeys(Map.of("directory", directory)));
    }
}
