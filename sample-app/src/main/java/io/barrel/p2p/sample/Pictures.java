package io.barrel.p2p.sample;

import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamOptions;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;

/**
 * The last {@value #MOST} pictures of the message board. One node gets a picture from the browser, and the others fetch
 * it from there over a stream. So each has it, and can show it after the first one has ended.
 */
@Component
class Pictures {

    static final int LONGEST = 5_000_000;
    static final int MOST = 20;

    private static final String TAG = "pictures";
    private static final String ID = "id";
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int BEGINNING = 12;

    /** What browsers show, by how such files begin. */
    private static final Map<String, MediaType> TYPES = Map.of(
            "\u0089PNG", MediaType.IMAGE_PNG,
            "\u00ff\u00d8\u00ff", MediaType.IMAGE_JPEG,
            "GIF8", MediaType.IMAGE_GIF,
            "RIFF....WEBP", new MediaType("image", "webp"));

    private static final Logger logger = LoggerFactory.getLogger(Pictures.class);

    private final Streams streams;
    private final Path directory;

    Pictures(Streams streams, @Value("${sample.pictures}") Path directory) {
        this.streams = streams;
        this.directory = directory;
        streams.accept(TAG, stream -> {
            UUID id = UUID.fromString(stream.context().getOrDefault(ID, ""));
            Files.copy(file(id), stream.output());
        });
    }

    /**
     * Keeps a picture from a browser.
     *
     * @return by which {@link MessageBoard#post(String, UUID)} finds it
     * @throws IllegalArgumentException if it is too long, or no picture
     */
    UUID add(byte[] picture) throws IOException {
        UUID id = UUID.randomUUID();
        keep(id, picture);
        return id;
    }

    /** Fetches a picture from the node that has it, unless this one has it already. If that fails, it is logged. */
    void fetch(UUID id, NodeId from) {
        if (has(id)) {
            return;
        }
        StreamOptions options = StreamOptions.builder()
                .lifetime(PATIENCE)
                .context(Map.of(ID, id.toString()))
                .build();
        try (PeerStream stream =
                streams.open(from, TAG, options).toCompletableFuture().join()) {
            keep(id, stream.input().readNBytes(LONGEST + 1));
        } catch (IOException | CompletionException | IllegalArgumentException e) {
            logger.warn("A message of {} has no picture here: {}", from, e.getMessage());
        }
    }

    boolean has(UUID id) {
        return Files.exists(file(id));
    }

    /** Where a picture is if this node has it. */
    Path file(UUID id) {
        return directory.resolve(id.toString());
    }

    /**
     * The type of a picture.
     *
     * @throws java.nio.file.NoSuchFileException if this node does not have it
     */
    MediaType type(UUID id) throws IOException {
        try (InputStream picture = Files.newInputStream(file(id))) {
            return type(picture.readNBytes(BEGINNING)).orElse(MediaType.APPLICATION_OCTET_STREAM);
        }
    }

    private static Optional<MediaType> type(byte[] picture) {
        String beginning = new String(picture, 0, Math.min(BEGINNING, picture.length), StandardCharsets.ISO_8859_1);
        return TYPES.entrySet().stream()
                .filter(type -> beginning.matches("(?s)" + type.getKey() + ".*"))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private void keep(UUID id, byte[] picture) throws IOException {
        if (picture.length > LONGEST) {
            throw new IllegalArgumentException("a picture has at most " + LONGEST / 1_000_000 + " MB");
        }
        if (type(picture).isEmpty()) {
            throw new IllegalArgumentException("a picture is a PNG, JPEG, GIF or WebP file");
        }
        Files.createDirectories(directory);
        // A disk that is full takes a part of it.
        Path written = Files.createTempFile(directory, id + ".", ".part");
        try {
            Files.write(written, picture);
            Files.move(written, file(id), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(written);
        }
        removeOldest();
    }

    private void removeOldest() throws IOException {
        List<Path> old;
        try (Stream<Path> files = Files.list(directory)) {
            old = files.sorted(Comparator.comparingLong(
                                    (Path file) -> file.toFile().lastModified())
                            .reversed())
                    .skip(MOST)
                    .toList();
        }
        for (Path file : old) {
            Files.deleteIfExists(file);
        }
    }
}
