package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.base.text.Redaction;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMaps;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the format and the size limits to the keys, or to the values, of one map. Any thread but the loop. */
final class MapSerializer<T> {

    private final String subject;
    private final MapFormat<T> format;
    private final int minBytes;
    private final int maxBytes;

    private MapSerializer(String subject, MapFormat<T> format, int minBytes, int maxBytes) {
        this.subject = subject;
        this.format = format;
        this.minBytes = minBytes;
        this.maxBytes = maxBytes;
    }

    static <K> MapSerializer<K> ofKeys(String map, MapFormat<K> format) {
        return new MapSerializer<>("A key of the map " + map, format, 1, ReplicatedMaps.MAX_KEY);
    }

    static <V> MapSerializer<V> ofValues(String map, MapFormat<V> format) {
        return new MapSerializer<>("A value of the map " + map, format, 0, ReplicatedMaps.MAX_VALUE);
    }

    MapFormat<T> format() {
        return format;
    }

    /** Whether objects are stored as they are: each has one serialized form, which can be read. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    boolean isVerbatim() {
        return format == MapFormat.TEXT || format == MapFormat.BYTES;
    }

    void checkNotNull(@Nullable T object) {
        if (object == null) {
            throw new IllegalArgumentException(subject + " must not be null");
        }
    }

    /** Serializes an object. Throws {@link IllegalArgumentException} if that fails or exceeds the limits. */
    ByteString write(T object) {
        checkNotNull(object);
        ByteBuffer bytes;
        try {
            bytes = format.write(object);
        } catch (Exception e) {
            throw refusal("cannot be written: serializing a " + typeOf(object) + " failed", e);
        }
        if (bytes.remaining() < minBytes || bytes.remaining() > maxBytes) {
            throw new IllegalArgumentException(
                    subject + " has " + minBytes + " to " + maxBytes + " bytes, this one has " + bytes.remaining());
        }
        return ByteString.copyFrom(bytes.duplicate());
    }

    /** As {@link #write}, but also refuses what cannot be read back. Checks each object: its content decides that. */
    ByteString writeReadable(T object) {
        ByteString bytes = write(object);
        Optional<String> problem = Optional.empty();
        try {
            if (format instanceof VerifyingFormat<T> verifying) {
                problem = verifying.verify(object, bytes.asReadOnlyByteBuffer());
            } else if (!isVerbatim()) {
                read(bytes);
            }
        } catch (Exception e) {
            throw refusal(
                    "is refused, because it could not be read back: deserializing a " + typeOf(object)
                            + " failed. Make the map's MapFormat or PayloadConverter read all that is written",
                    e);
        }
        if (problem.isPresent()) {
            throw new IllegalArgumentException(
                    subject + " is refused, because it could not be read back: " + problem.get());
        }
        return bytes;
    }

    /** Deserializes an object. The message of an exception may quote the bytes. */
    T read(ByteString bytes) throws Exception {
        return Objects.requireNonNull(format.read(bytes.asReadOnlyByteBuffer()), "the format returned null");
    }

    private IllegalArgumentException refusal(String reason, Exception cause) {
        return new IllegalArgumentException(subject + " " + reason, Redaction.of(cause));
    }

    private static String typeOf(Object object) {
        return object.getClass().getTypeName();
    }
}
