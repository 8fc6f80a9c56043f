package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.wire.MalformedInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The content of {@code database.state}, which ties a data directory to a database. Its methods block on the disk.
 *
 * @param storeId that of the tables with which the directory last ran; 0 if there are none
 * @param directoryId random
 * @param counter one that the node saw committed for this directory; 0 if there is none
 */
public record DatabaseStateFile(long storeId, long directoryId, long counter) {

    private static final String NAME = "database.state";
    private static final String HEADER = "barrel-p2p database 1";
    private static final Pattern FORMAT = Pattern.compile(
            HEADER + "\\s+store (\\p{XDigit}{1,16})\\s+directory (\\p{XDigit}{1,16})\\s+counter (\\d{1,18})\\s*");

    /**
     * Reads the file of a data directory.
     *
     * @throws NodeStartException if it is damaged, or of a later version
     */
    public static Optional<DatabaseStateFile> read(Path directory) {
        Path file = directory.resolve(NAME);
        try {
            return Optional.ofNullable(DataDirectory.read(file, HEADER)).map(DatabaseStateFile::parse);
        } catch (MalformedInputException e) {
            throw DataDirectory.damaged(file, e);
        }
    }

    static DatabaseStateFile parse(String text) {
        Matcher fields = FORMAT.matcher(text);
        if (!fields.matches()) {
            throw new MalformedInputException("expected the line '" + HEADER + "' and three more");
        }
        return new DatabaseStateFile(
                Long.parseUnsignedLong(fields.group(1), 16),
                Long.parseUnsignedLong(fields.group(2), 16),
                Long.parseLong(fields.group(3)));
    }

    byte[] format() {
        return "%s\nstore %x\ndirectory %x\ncounter %s\n"
                .formatted(HEADER, storeId, directoryId, counter)
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** The same directory with another store id or counter. */
    public DatabaseStateFile with(long newStoreId, long newCounter) {
        return new DatabaseStateFile(newStoreId, directoryId, newCounter);
    }

    /**
     * Replaces the file of a data directory, durably.
     *
     * @throws NodeStartException if it cannot be written
     */
    public void write(Path directory) {
        try {
            new SecureFiles().write(directory.resolve(NAME), format());
        } catch (IOException e) {
            throw DataDirectory.notWritable(directory, e);
        }
    }
}
