package io.barrel.p2p.file;

import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory in which files arrive. Each transfer has a file of its own: {@code <checksum>.part}, or
 * {@code <checksum>-<n>.part} if that is taken, so no name comes from another node. An interrupted transfer leaves its
 * file to the next one with that checksum. The {@code -streams} threads use it; its lock guards which files are in use,
 * and is held while the directory is listed and pruned.
 */
final class PartialFiles {

    private static final String SUFFIX = ".part";
    private static final Duration RETENTION = Duration.ofDays(1);
    private static final int MAX_INTERRUPTED = 16;

    /**
     * How long a retry waits for the previous attempt to end. The retry proves that there is a link, so the receiver
     * learns of that end within a round trip.
     */
    private static final Duration PREVIOUS_ATTEMPT_TIMEOUT = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(PartialFiles.class);

    private final Path directory;
    private final Lock lock = new ReentrantLock();
    private final Condition receivingEnded = lock.newCondition();
    private final Set<Path> inUse = new HashSet<>();

    /** The files in use whose content is still arriving. */
    private final Map<Path, Transfer> receiving = new HashMap<>();

    private record Transfer(NodeId sender, FileHeader file) {}

    /** The file of one transfer, with the number of bytes that it had when it was acquired. */
    record Part(Path path, long length) {}

    private record Interrupted(Part part, Instant modified) {}

    PartialFiles(Path directory) {
        this.directory = directory;
    }

    /** Reserves the longest interrupted file with this content, or a new path, until {@link #release}. */
    Part acquire(NodeId sender, FileHeader file) throws IOException, InterruptedException {
        Transfer transfer = new Transfer(sender, file);
        Files.createDirectories(directory);
        lock.lock();
        try {
            awaitPreviousAttempt(transfer);
            List<Interrupted> interrupted = interrupted();
            Part part = interrupted.stream()
                    .map(Interrupted::part)
                    .filter(found -> found.path().getFileName().toString().startsWith(file.checksum()))
                    .filter(found -> found.length() <= file.length())
                    .max(Comparator.comparingLong(Part::length))
                    .orElseGet(() -> new Part(freePath(file.checksum()), 0));
            inUse.add(part.path());
            receiving.put(part.path(), transfer);
            prune(interrupted);
            return part;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits for an earlier transfer of this file, because the sender may notice an interruption first. If that transfer
     * goes on, it is unrelated and both proceed.
     */
    private void awaitPreviousAttempt(Transfer transfer) throws InterruptedException {
        long nanos = PREVIOUS_ATTEMPT_TIMEOUT.toNanos();
        while (nanos > 0 && receiving.containsValue(transfer)) {
            nanos = receivingEnded.awaitNanos(nanos);
        }
    }

    private Path freePath(String checksum) {
        Path path = directory.resolve(checksum + SUFFIX);
        for (int n = 1; inUse.contains(path) || Files.exists(path); n++) {
            path = directory.resolve(checksum + "-" + n + SUFFIX);
        }
        return path;
    }

    /** All content has arrived: nobody will resume this file, and {@link #release} deletes it. */
    void complete(Part part) {
        lock.lock();
        try {
            receiving.remove(part.path());
            receivingEnded.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Ends a transfer. Its file is kept unless it is {@linkplain #complete complete}. */
    void release(Part part) {
        lock.lock();
        try {
            inUse.remove(part.path());
            if (receiving.remove(part.path()) == null) {
                delete(part.path());
            } else {
                receivingEnded.signalAll();
                prune(interrupted());
            }
        } catch (IOException e) {
            warnNotCleanedUp(e);
        } finally {
            lock.unlock();
        }
    }

    private List<Interrupted> interrupted() throws IOException {
        List<Interrupted> found = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path path : paths) {
                try {
                    if (!inUse.contains(path)) {
                        BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
                        found.add(new Interrupted(
                                new Part(path, file.size()),
                                file.lastModifiedTime().toInstant()));
                    }
                } catch (NoSuchFileException e) {
                    // Somebody else has deleted it meanwhile.
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return found;
    }

    /** Deletes the interrupted files that have expired, and the oldest if there are too many. */
    private void prune(List<Interrupted> interrupted) {
        Instant expired = Instant.now().minus(RETENTION);
        List<Interrupted> newestFirst = interrupted.stream()
                .filter(file -> !inUse.contains(file.part().path()))
                .sorted(Comparator.comparing(Interrupted::modified).reversed())
                .toList();
        for (int i = 0; i < newestFirst.size(); i++) {
            Interrupted file = newestFirst.get(i);
            if (i >= MAX_INTERRUPTED || file.modified().isBefore(expired)) {
                delete(file.part().path());
            }
        }
    }

    /** Does not fail a transfer: its sender would repeat a file that may have been handled. */
    private void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            warnNotCleanedUp(e);
        }
    }

    private void warnNotCleanedUp(IOException e) {
        log.atWarn()
                .addKeyValue("directory", directory)
                .log(
                        "Received files in {} cannot be cleaned up: {}. Delete the handled and expired ones by hand",
                        directory,
                        FileProblem.of(e));
    }
}
