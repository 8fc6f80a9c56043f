package io.barrel.p2p.internal.io.disk;

import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.internal.protocol.replica.LastMembers;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The record of members in a data directory. It has no addresses, so that a copy of the directory dials nobody.
 * {@code node.served} has the time in milliseconds since 1970, the last incarnation for which it holds, and the names,
 * of which the first is that of the node:
 *
 * <pre>
 * barrel-p2p members 1
 * at 1767225600000
 * incarnation 115816896921600000
 * orders@host-1
 * orders@host-2
 * </pre>
 *
 * The file {@code node.joined} says that the node has other members, whether or not their names are known. It is empty,
 * unless it was created before the node was in service.
 *
 * Release 9 creates both files empty, and does not update the names. The methods block on the disk, and log what fails.
 */
public record MembersFile(DataDirectory data) {

    private static final String NAMES = "node.served";
    private static final String MARKER = "node.joined";
    private static final String MANUAL_JOIN = "node.manual-join";
    private static final String NOT_SERVED = "not in service yet\n";
    private static final String HEADER = "barrel-p2p members 1";
    private static final String AT = "at ";
    private static final String INCARNATION = "incarnation ";
    private static final int MAX_BYTES = 64 << 10;

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.disk.DataDirectory");

    /**
     * The record; {@link LastMembers#UNKNOWN} if the node has had members of unknown names, and empty without any.
     * Called before the next incarnation begins, for which the caller then writes the record again.
     */
    public Optional<LastMembers> read(NodeId self) {
        Path file = data.path().resolve(NAMES);
        boolean hadMembers = Files.isRegularFile(data.path().resolve(MARKER));
        try {
            if (Files.exists(file) && Files.size(file) > 0) {
                List<String> lines = UserText.decode(SecureFiles.readBounded(file, MAX_BYTES))
                        .lines()
                        .map(String::strip)
                        .toList();
                LastMembers members = parse(lines);
                if (members.names().get(0).equals(self)
                        && number(lines.get(2), INCARNATION) >= data.incarnation()
                        && (members.names().size() > 1 || !hadMembers)) {
                    return Optional.of(members);
                }
            }
        } catch (IOException | MalformedInputException e) {
            log.atWarn()
                    .log(
                            "{} cannot be read ({}), so this node does not know its former members",
                            file,
                            FileProblem.of(e));
        }
        return hadMembers ? Optional.of(LastMembers.UNKNOWN) : Optional.empty();
    }

    private static LastMembers parse(List<String> lines) {
        if (lines.size() < 4 || !lines.get(0).equals(HEADER)) {
            throw new MalformedInputException("expected the line '" + HEADER + "', a time, an incarnation and names");
        }
        Bounds.atMost("names", lines.size() - 3, LastMembers.MAX_NAMES);
        return new LastMembers(
                number(lines.get(1), AT), lines.stream().skip(3).map(NodeId::of).toList());
    }

    private static long number(String line, String key) {
        return Bounds.parse(
                FormatVersion.value(line, key), 1, Long.MAX_VALUE - 1, "a number is malformed or out of range");
    }

    /** Replaces the record. {@link LastMembers#UNKNOWN} only adds the marker. */
    public void write(LastMembers members) {
        Path marker = data.path().resolve(MARKER);
        try {
            if (!members.names().isEmpty()) {
                String names = members.names().stream().map(NodeId::value).collect(Collectors.joining("\n"));
                String text = HEADER
                        + '\n'
                        + AT
                        + members.at()
                        + '\n'
                        + INCARNATION
                        + data.incarnation()
                        + '\n'
                        + names
                        + '\n';
                new SecureFiles().write(data.path().resolve(NAMES), text.getBytes(StandardCharsets.UTF_8));
            }
            if (members.names().size() == 1) {
                Files.deleteIfExists(marker);
            } else if (Files.notExists(marker)) {
                new SecureFiles()
                        .write(marker, (members.names().isEmpty() ? NOT_SERVED : "").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    /** Whether the node has been in service with this directory, provided that it has a record. */
    public boolean hasServed() {
        return Files.exists(data.path().resolve(NAMES))
                || data.path().resolve(MARKER).toFile().length() == 0;
    }

    /** Records that the application has called {@code Membership.join}. */
    public void markManualJoin() {
        Path file = data.path().resolve(MANUAL_JOIN);
        try {
            if (Files.notExists(file)) {
                new SecureFiles().write(file, new byte[0]);
            }
        } catch (IOException e) {
            warn(e);
        }
    }

    /** Whether such a call is {@linkplain #markManualJoin on record}. */
    public boolean hasManualJoin() {
        return Files.exists(data.path().resolve(MANUAL_JOIN));
    }

    /** Deletes the record of such a call. */
    public void forgetManualJoin() {
        try {
            Files.deleteIfExists(data.path().resolve(MANUAL_JOIN));
        } catch (IOException e) {
            warn(e);
        }
    }

    /** Deletes the record. */
    public void delete() {
        try {
            Files.deleteIfExists(data.path().resolve(MARKER));
            Files.deleteIfExists(data.path().resolve(NAMES));
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException cause) {
        log.atWarn()
                .log(
                        "The members cannot be recorded in {} ({}), so the next start may wait for the wrong ones",
                        data.path(),
                        FileProblem.of(cause));
    }
}
