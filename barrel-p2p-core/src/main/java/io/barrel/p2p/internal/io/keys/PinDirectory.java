package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.error.NodeStartException.Kind;
import io.barrel.p2p.internal.base.error.FileProblem;
import io.barrel.p2p.internal.io.disk.FormatVersion;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.keys.TrustIndex.Entry;
import io.barrel.p2p.internal.protocol.handshake.Fingerprint;
import io.barrel.p2p.internal.protocol.handshake.PublicKeyFormats;
import io.barrel.p2p.security.Pin;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trust store's directory: a file per key and the index. Not safe for use by several threads.
 *
 * <p>A new key is made durable as {@code <file>.next}; then the index gets its fingerprint, which is the commit: it is
 * replaced, or appended to if long; then the key is renamed. So after a crash a {@code .next} whose fingerprint the
 * index has is renamed and any other deleted. A pin is removed by deleting its file, then its index line.
 *
 * <p>If files and index disagree for another reason, an operator changed the files, and they count: a file that the
 * index does not list, or lists with another fingerprint, is an operator's pin; a line without a file is dropped.
 *
 * <p>The next key of a pin is in {@code <file>.successor}, which earlier releases ignore. One that is left over admits
 * nobody by itself, because the pinned key must have signed it.
 */
final class PinDirectory {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.security.PinDirectory");
    private static final String SUFFIX = ".pub";
    private static final String NEXT = ".next";
    private static final int MAX_KEY_FILE = 1024;

    private final SecureFiles files;
    private final Path directory;
    private final Path index;
    private final int maxIndexBytes;
    private final int appendThreshold;

    /** How long the index is; -1 if it must be replaced before a line can be added. */
    private long indexLength = -1;

    /** How many lines were added since it was replaced. */
    private int added;

    /**
     * A directory that was not read.
     *
     * @param appendThreshold from this number of pins on, up to as many new ones are appended to the index before it is
     * rewritten: until then it does not record when the others were last seen
     */
    PinDirectory(SecureFiles files, Path directory, int maxIndexBytes, int appendThreshold) {
        this.files = files;
        this.directory = directory;
        this.index = directory.resolve("index");
        this.maxIndexBytes = maxIndexBytes;
        this.appendThreshold = appendThreshold;
    }

    /**
     * Finishes what a crash interrupted and reads all pins.
     *
     * @param now the time of pins that an operator copied here
     * @throws NodeStartException if a file is damaged or it is unclear whose key it is
     */
    Map<NodeId, Pin> load(Instant now) {
        files.openDirectory(directory);
        Map<String, Entry> entries = readIndex();
        try {
            boolean swept = files.delete(SecureFiles.sibling(index, SecureFiles.TEMPORARY));
            for (String name : list("*.pub.next")) {
                String file = name.substring(0, name.length() - NEXT.length());
                recoverStaged(directory.resolve(file), entries.get(file));
                swept = true;
            }
            if (swept) {
                files.forceDirectory(index);
            }
            return readPins(entries, now);
        } catch (IOException e) {
            throw new NodeStartException(
                    Kind.DIRECTORY_NOT_WRITABLE,
                    "The trust store " + directory + " cannot be read or written: " + FileProblem.reason(e) + ".",
                    files.remedy(directory, "Make it writable for the user the node runs as."),
                    e);
        }
    }

    private Map<NodeId, Pin> readPins(Map<String, Entry> entries, Instant now) throws IOException {
        Map<NodeId, Pin> pins = new HashMap<>();
        Map<Path, Pin> foreign = new HashMap<>();
        Set<String> names = list("*.pub");
        boolean changed = indexLength < 0 && Files.exists(index);
        for (Entry entry : entries.values()) {
            if (!names.contains(entry.file())) {
                log.atWarn()
                        .addKeyValue("node", entry.node())
                        .log("The key of {} is not pinned any more: its file is gone", entry.node());
                changed = true;
            }
        }
        for (String name : names) {
            Path file = directory.resolve(name);
            byte[] content = files.read(file, MAX_KEY_FILE).orElse(new byte[0]);
            Entry entry = entries.get(name);
            PublicKey key = isIndexed(entry, content) ? PublicKey.of(content) : readKey(file, content);
            if (entry != null && entry.fingerprint().equals(key.fingerprint())) {
                pins.putIfAbsent(entry.node(), entry.with(key).withNextKey(readSuccessor(successor(file))));
                continue;
            }
            NodeId node = entry == null ? nodeOf(file) : entry.node();
            Pin pin = new Pin(node, key, now, null, Pin.Source.OPERATOR);
            log.atInfo()
                    .addKeyValue("node", node)
                    .addKeyValue("fingerprint", key.fingerprint())
                    .log("Found the key {} of {}, which an operator pinned by hand", key.fingerprint(), node);
            pins.put(node, pin);
            if (!name.equals(fileName(node)) || content.length != PublicKey.LENGTH) {
                foreign.put(file, pin);
            }
            changed = true;
        }
        if (changed) {
            adopt(foreign, pins.values());
        }
        return pins;
    }

    private @Nullable PublicKey readSuccessor(Path file) {
        return files.read(file, MAX_KEY_FILE).map(key -> readKey(file, key)).orElse(null);
    }

    /** Writes the index, and gives keys that an operator copied here the right file name and form. */
    private void adopt(Map<Path, Pin> foreign, Collection<Pin> pins) throws IOException {
        for (Pin pin : foreign.values()) {
            files.stage(next(fileOf(pin.node())), pin.publicKey().bytes());
        }
        if (!foreign.isEmpty()) {
            files.forceDirectory(index);
        }
        save(pins);
        for (Map.Entry<Path, Pin> copy : foreign.entrySet()) {
            Path file = fileOf(copy.getValue().node());
            files.rename(next(file), file);
            files.forceDirectory(file);
            if (!copy.getKey().equals(file)) {
                files.delete(copy.getKey());
            }
        }
        if (!foreign.isEmpty()) {
            files.forceDirectory(index);
        }
    }

    /**
     * Makes a pin durable.
     *
     * @param pin the new pin
     * @param before the present pins
     * @throws IOException if that failed; the pins before stay
     */
    void put(Pin pin, Map<NodeId, Pin> before) throws IOException {
        Path file = fileOf(pin.node());
        Entry old = pinned(pin.node(), before);
        recoverStaged(file, old);
        if (pin.nextKey() == null) {
            files.delete(successor(file));
        } else {
            files.write(successor(file), pin.nextKey().bytes());
        }
        try {
            files.stage(next(file), pin.publicKey().bytes());
            files.forceDirectory(file);
            if (old == null && before.size() >= appendThreshold && added < appendThreshold && isAppendable()) {
                byte[] line = TrustIndex.line(pin);
                files.append(index, line);
                indexLength += line.length;
                added++;
            } else {
                List<Pin> after = without(pin.node(), before.values());
                after.add(pin);
                save(after);
            }
        } catch (IOException e) {
            rollBack(e, file, before.values());
            throw e;
        }
        try {
            files.rename(next(file), file);
            files.forceDirectory(file);
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .addKeyValue("node", pin.node())
                    .log(
                            "The pin of {} is durable, but its file keeps the name {} until the next start",
                            pin.node(),
                            next(file));
        }
    }

    /** Whether a line can be added to the index: nobody has changed it, and no line in it is cut off. */
    private boolean isAppendable() throws IOException {
        return Files.exists(index) && Files.size(index) == indexLength;
    }

    /** Writes what is kept of pins beside their keys. */
    void save(Collection<Pin> pins) throws IOException {
        byte[] content = TrustIndex.encode(pins);
        indexLength = -1;
        files.write(index, content);
        indexLength = content.length;
        added = 0;
    }

    private void rollBack(IOException failure, Path file, Collection<Pin> before) {
        try {
            save(before);
            files.delete(next(file));
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    /**
     * Removes a pin, durably.
     *
     * @param pins the current pins, from which it is taken unless this fails
     */
    void remove(NodeId node, Map<NodeId, Pin> pins) throws IOException {
        recoverStaged(fileOf(node), pinned(node, pins));
        files.delete(successor(fileOf(node)));
        files.delete(fileOf(node));
        files.forceDirectory(index);
        pins.remove(node);
        try {
            save(pins.values());
        } catch (IOException e) {
            log.atWarn()
                    .setCause(e)
                    .addKeyValue("node", node)
                    .log("The pin of {} is removed, but the index names it until it is written again", node);
        }
    }

    /** Renames a {@code .next} whose fingerprint the index has and deletes any other. */
    private void recoverStaged(Path file, @Nullable Entry entry) throws IOException {
        Path next = next(file);
        if (entry != null
                && files.read(next, MAX_KEY_FILE)
                        .filter(key -> Fingerprint.of(key).equals(entry.fingerprint()))
                        .isPresent()) {
            files.rename(next, file);
        } else {
            files.delete(next);
        }
    }

    private Map<String, Entry> readIndex() {
        try {
            Map<String, Entry> entries = new HashMap<>();
            byte[] content = files.read(index, maxIndexBytes).orElse(null);
            if (content != null) {
                TrustIndex.parse(FormatVersion.requireSupported(index, content, TrustIndex.HEADER))
                        .forEach(entry -> entries.put(entry.file(), entry));
                indexLength = TrustIndex.isComplete(content) ? content.length : -1;
            }
            return entries;
        } catch (MalformedInputException e) {
            throw new NodeStartException(
                    Kind.UNREADABLE_FILE,
                    "The file " + index + " is damaged: " + e.getMessage() + ".",
                    "Restore it from a backup; or delete it, and the files beside it count as pinned by an operator,"
                            + " except those with '~' in their name, which must be moved away and pinned again.",
                    e);
        }
    }

    /** Such a key was checked when it was pinned. */
    private static boolean isIndexed(@Nullable Entry entry, byte[] content) {
        return entry != null
                && content.length == PublicKey.LENGTH
                && entry.fingerprint().equals(Fingerprint.of(content));
    }

    private static PublicKey readKey(Path file, byte[] content) {
        try {
            return PublicKeyFormats.parse(content);
        } catch (MalformedInputException e) {
            throw new NodeStartException(
                    Kind.UNREADABLE_FILE,
                    "The pinned key " + file + " cannot be used: " + e.getMessage() + ".",
                    "Copy the peer's node.pub over it, or its Base64 or PEM text; or delete it, and the peer counts as"
                            + " new.",
                    e);
        }
    }

    private NodeId nodeOf(Path file) {
        String name = file.getFileName().toString();
        try {
            return NodeId.of(name.substring(0, name.length() - SUFFIX.length()));
        } catch (MalformedInputException e) {
            throw new NodeStartException(
                    Kind.UNREADABLE_FILE,
                    "It is unclear which node the pinned key " + file
                            + " belongs to: the index does not know the file, and" + " its name is not <node>.pub.",
                    "Rename it to the node's full name and .pub, such as orders@host-1.pub, or move it away.",
                    e);
        }
    }

    private Set<String> list(String pattern) throws IOException {
        Set<String> names = new TreeSet<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, pattern)) {
            stream.forEach(path -> names.add(path.getFileName().toString()));
        }
        // No node's name begins with a dot. Such files come from editors, or from archives that were made on macOS.
        names.removeIf(name -> name.startsWith("."));
        return names;
    }

    private static List<Pin> without(NodeId node, Collection<Pin> pins) {
        List<Pin> rest = new ArrayList<>(pins);
        rest.removeIf(pin -> pin.node().equals(node));
        return rest;
    }

    private static @Nullable Entry pinned(NodeId node, Map<NodeId, Pin> pins) {
        Pin pin = pins.get(node);
        return pin == null ? null : Entry.of(pin);
    }

    /** The name of the file that keeps the key of that node. */
    static String fileName(NodeId node) {
        return node.fileName() + SUFFIX;
    }

    private Path fileOf(NodeId node) {
        return directory.resolve(fileName(node));
    }

    private static Path successor(Path file) {
        return SecureFiles.sibling(file, ".successor");
    }

    private static Path next(Path file) {
        return SecureFiles.sibling(file, NEXT);
    }
}
