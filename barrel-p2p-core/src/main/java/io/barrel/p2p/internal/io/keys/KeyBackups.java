package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.keys.KeyPairFiles.Pair;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Backups of replaced key pairs, each in a directory named after its timestamp. Not safe for use by several threads.
 */
final class KeyBackups {

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The time; from the second backup within a second on, a number too. */
    private static final Pattern NAMED = Pattern.compile("[0-9]{8}T[0-9]{6}Z(?:-[0-9]{1,9})?");

    private static final String UNFINISHED = "[0-9]*T[0-9]*Z*" + SecureFiles.TEMPORARY;

    private static final Comparator<String> BY_AGE = Comparator.comparing((String name) -> name.split("-", 2)[0])
            .thenComparingInt(String::length)
            .thenComparing(Comparator.naturalOrder());

    private final SecureFiles files;
    private final Path directory;
    private final String privateName;
    private final String publicName;

    /** Backups of the pair in that directory. */
    KeyBackups(SecureFiles files, Path pairDirectory, String privateName, String publicName) {
        this.files = files;
        this.directory = pairDirectory.resolve("backups");
        this.privateName = privateName;
        this.publicName = publicName;
    }

    Path directory() {
        return directory;
    }

    /**
     * Keeps a pair. The directory gets its final name only when it is complete.
     *
     * @return the directory that keeps it
     */
    Path add(Pair old, Instant now) throws IOException {
        files.openDirectory(directory);
        String name = latest(NAME.format(now));
        Path backup = directory.resolve(name);
        for (int i = 2; Files.exists(backup, LinkOption.NOFOLLOW_LINKS); i++) {
            backup = directory.resolve(name + "-" + i);
        }
        Path temporary = SecureFiles.sibling(backup, SecureFiles.TEMPORARY);
        Path privateCopy = temporary.resolve(privateName);
        Path publicCopy = temporary.resolve(publicName);
        files.createDirectory(temporary);
        try {
            files.stage(privateCopy, old.privateBytes());
            files.stage(publicCopy, old.publicBytes());
            files.forceDirectory(publicCopy);
            files.rename(temporary, backup);
            files.forceDirectory(backup);
        } catch (IOException e) {
            files.deleteAfter(e, privateCopy, publicCopy, temporary);
            throw e;
        }
        return backup;
    }

    /**
     * The given time, or the newest backup's if that is later because the clock was ahead: backups are ordered by name.
     */
    private String latest(String time) throws IOException {
        List<Path> before = newestFirst();
        String newest =
                before.isEmpty() ? time : before.get(0).getFileName().toString().split("-", 2)[0];
        return newest.compareTo(time) > 0 ? newest : time;
    }

    /** The directories of complete backups. */
    List<Path> newestFirst() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> backups = Files.list(directory)) {
            return backups.map(backup -> backup.getFileName().toString())
                    .filter(name -> NAMED.matcher(name).matches())
                    .sorted(BY_AGE.reversed())
                    .map(directory::resolve)
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Deletes backups that were never completed. */
    void sweep() throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> unfinished = Files.newDirectoryStream(directory, UNFINISHED)) {
            for (Path backup : unfinished) {
                files.delete(backup.resolve(privateName));
                files.delete(backup.resolve(publicName));
                files.delete(backup);
            }
        }
    }
}
