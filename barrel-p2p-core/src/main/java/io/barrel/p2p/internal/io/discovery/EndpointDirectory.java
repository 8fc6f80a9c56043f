package io.barrel.p2p.internal.io.discovery;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which files of a directory to read, by name and time alone and however many there are. Times are compared
 * only with each other, never with this host's clock, because a file server may have its own.
 */
public final class EndpointDirectory {

    /** A file that was not renewed for so long is tried after the others. */
    static final Duration FRESH = DiscoveryChain.RENEWAL.multipliedBy(3);

    /** The node of a file that was not renewed for so long may be gone. */
    static final Duration OUTDATED = Duration.ofDays(1);

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.discovery.EndpointDirectory");
    /** The newest files are tried at each look-up, and as many of the others. */
    private static final int NEWEST = 1_024;

    private static final int OUTDATED_AT_ONCE = 64;
    private static final Comparator<Entry> OLDEST_FIRST =
            Comparator.comparing(Entry::modified).thenComparing(Entry::file);

    private final Path directory;
    private final Random random = new Random();

    /** A file, and when it was written. */
    public record Entry(Path file, FileTime modified) {

        boolean isOlderThan(Duration age, Entry other) {
            Instant limit = other.modified.toInstant().minus(age);
            return modified.toInstant().isBefore(limit);
        }
    }

    public EndpointDirectory(Path directory) {
        this.directory = directory;
    }

    /**
     * The files to read, best first: recent ones, the oldest of them first; then the others, the newest first;
     * finally a fresh random sample of those beyond the limit.
     *
     * @param localFile this node's file, if there is one: its time shows which files are old
     */
    public List<Entry> toTry(@Nullable Path localFile) throws IOException {
        PriorityQueue<Entry> newest = new PriorityQueue<>(OLDEST_FIRST);
        ReservoirSample<Entry> others = new ReservoirSample<>(NEWEST, random);
        forEach(entry -> {
            newest.add(entry);
            if (newest.size() > NEWEST) {
                others.add(newest.remove());
            }
        });
        List<Entry> sorted = new ArrayList<>(newest);
        sorted.sort(OLDEST_FIRST.reversed());
        List<Entry> files = new ArrayList<>();
        if (!sorted.isEmpty()) {
            Entry latest = sorted.stream()
                    .filter(entry -> entry.file().equals(localFile))
                    .findFirst()
                    .orElse(sorted.get(0));
            sorted.stream().filter(entry -> !entry.isOlderThan(FRESH, latest)).forEach(entry -> files.add(0, entry));
            files.addAll(sorted.subList(files.size(), sorted.size()));
        }
        files.addAll(others.chosen());
        return files;
    }

    /** The files of nodes that probably run, compared with this node's own file, or else with the newest. */
    public List<Entry> fresh(Path localFile) throws IOException {
        List<Entry> files = toTry(localFile);
        Entry own = entry(localFile);
        Entry latest = own != null ? own : files.stream().max(OLDEST_FIRST).orElse(null);
        return files.stream()
                .filter(entry -> latest != null && !entry.isOlderThan(FRESH, latest))
                .toList();
    }

    /** Some files written so long before this node's own that their nodes may be gone; may be empty. */
    public List<Entry> outdated(Path localFile) throws IOException {
        Entry latest = entry(localFile);
        if (latest == null) {
            return List.of();
        }
        ReservoirSample<Entry> outdated = new ReservoirSample<>(OUTDATED_AT_ONCE, random);
        forEach(entry -> {
            if (entry.isOlderThan(OUTDATED, latest)) {
                outdated.add(entry);
            }
        });
        return outdated.chosen();
    }

    /** A file of the directory; null if it is gone, or its attributes cannot be read. */
    public @Nullable Entry entry(Path file) throws IOException {
        try {
            return new Entry(file, attributes(file).lastModifiedTime());
        } catch (AccessDeniedException e) {
            // Then the attributes of no file in the directory can be read.
            throw e;
        } catch (IOException e) {
            log.debug("The attributes of {} cannot be read: {}", file, e.getMessage());
            return null;
        }
    }

    public static BasicFileAttributes attributes(Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }

    private void forEach(Consumer<Entry> action) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, EndpointDirectory::isEndpoint)) {
            for (Path file : files) {
                if (Thread.interrupted()) {
                    throw new InterruptedIOException("interrupted while listing " + directory);
                }
                Entry entry = entry(file);
                if (entry != null) {
                    action.accept(entry);
                }
            }
        } catch (NoSuchFileException e) {
            log.debug("no directory {} yet", directory);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    private static boolean isEndpoint(Path file) {
        return String.valueOf(file.getFileName()).endsWith(EndpointFile.EXTENSION);
    }
}
