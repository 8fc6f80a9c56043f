package io.barrel.p2p.internal.client.map;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.KeyIndex;
import io.barrel.p2p.internal.state.map.MapsView;
import io.barrel.p2p.map.MapFormat;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the serialized forms of a key. Equal keys have several if their class or the settings of their format have
 * changed, or if they contain a set. Any thread but the loop.
 *
 * <p>The forms of one key have equal <em>identities</em>. That is the deserialized key, or, if its class has no usable
 * {@code equals}, the bytes that this program writes for it, with its sets in {@linkplain CanonicalFormat one order}.
 */
final class MapKeys<K> {

    private final String map;
    private final MapSerializer<K> serializer;

    /**
     * A key of the application.
     *
     * @param form the bytes that this program writes for it
     * @param identity null if no other form stands for this key
     */
    record SerializedKey(ByteString form, @Nullable Object identity) {}

    MapKeys(String map, MapFormat<K> format) {
        this.map = map;
        this.serializer = MapSerializer.ofKeys(map, format);
    }

    MapSerializer<K> serializer() {
        return serializer;
    }

    /** Serializes a key. */
    SerializedKey of(K key) {
        return identified(key, serializer.write(key));
    }

    /** A key as some node has written it. */
    SerializedKey stored(ByteString form) {
        return new SerializedKey(form, serializer.isVerbatim() ? null : identity(form));
    }

    /**
     * A key that changes when it is read back, such as a date that loses its zone, gets no identity: distinct keys
     * could have the same one, and would replace each other. A change of order does not count.
     */
    private SerializedKey identified(K key, ByteString form) {
        if (serializer.isVerbatim()) {
            return new SerializedKey(form, null);
        }
        try {
            K read = serializer.read(form);
            if (isSame(read, key)) {
                return new SerializedKey(form, read);
            }
            boolean unchanged = !hasEquals(read, form) && hasSameContent(form, serializer.write(read));
            return new SerializedKey(form, unchanged ? canonical(read, form) : null);
        } catch (Exception unreadable) {
            return new SerializedKey(form, null);
        }
    }

    private Object identity(ByteString form) {
        try {
            K read = serializer.read(form);
            return hasEquals(read, form) ? read : canonical(read, form);
        } catch (Exception unreadable) {
            // Logged where the key is listed.
            return form;
        }
    }

    private boolean hasEquals(K read, ByteString form) throws Exception {
        return isSame(read, serializer.read(form));
    }

    private ByteString canonical(K read, ByteString form) throws Exception {
        return serializer.format() instanceof CanonicalFormat<K> format
                ? ByteString.copyFrom(
                        format.canonical(form.asReadOnlyByteBuffer()).duplicate())
                : serializer.write(read);
    }

    private boolean hasSameContent(ByteString one, ByteString other) {
        return one.equals(other)
                || (serializer.format() instanceof CanonicalFormat<K> format
                        && format.differOnlyInOrder(one.asReadOnlyByteBuffer(), other.asReadOnlyByteBuffer()));
    }

    private static boolean isSame(Object one, Object other) {
        return one.equals(other) && one.hashCode() == other.hashCode();
    }

    /** Whether bytes stand for a key. */
    boolean isFormOf(SerializedKey key, ByteString form) {
        Object identity = key.identity();
        return form.equals(key.form()) || (identity != null && identity.equals(identity(form)));
    }

    /** The forms under which the map has a key; none if the key has no identity. */
    List<ByteString> forms(MapsView view, SerializedKey key) {
        Object identity = key.identity();
        if (identity == null) {
            return List.of();
        }
        KeyIndex index = index(view);
        return index == null ? List.of() : index.forms(identity);
    }

    /** The forms of each key that the map has several times. */
    Collection<List<ByteString>> duplicates(MapsView view) {
        KeyIndex index = serializer.isVerbatim() ? null : index(view);
        return index == null ? List.of() : index.duplicates();
    }

    private @Nullable KeyIndex index(MapsView view) {
        return view.index(map, serializer.format(), this::identity);
    }
}
