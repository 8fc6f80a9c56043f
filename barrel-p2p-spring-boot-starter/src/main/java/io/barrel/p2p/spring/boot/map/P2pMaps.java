package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.spring.boot.internal.support.NamedOptions;
import io.barrel.p2p.spring.boot.map.MapProperties.Declared;
import io.barrel.p2p.spring.boot.map.ObjectFormat.Text;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.core.ParameterizedTypeReference;

/**
 * Replicated maps of objects, which every node holds and may write. Keys and values are serialized like the payloads of
 * {@link P2pTemplate}: text and bytes unchanged, other objects as JSON with the application's {@code JsonMapper}. Text
 * that is a value in a map of {@code Object} is written as a JSON string, so that it stays text. The options of a map
 * are those of {@code barrel.p2p.map.maps}. Thread-safe.
 *
 * <p><b>Values</b> are read back as their JSON has them. A class with a field that Jackson neither writes nor is told
 * to ignore is refused with {@link IllegalArgumentException}, and so is a value that the type of its map cannot read.
 * A {@code ZonedDateTime} or {@code OffsetDateTime} keeps its instant and the offset with which it was written. A map
 * of {@code Object} returns JSON's own types: a small {@code Long} as an {@code Integer}, an enum as a {@code String},
 * a record as a {@code Map}.
 *
 * <p><b>Keys</b> of type {@code Object} store text unchanged, so {@code "1"} and {@code 1} are one key.
 *
 * <p><b>Live properties</b>, the entries of the map {@code properties}, follow these rules:
 *
 * <ul>
 *   <li>If the constructor of the bean has parameters, the property also needs a value in the application's files.
 *       Otherwise Spring Boot never calls the setter.
 *   <li>Restoring the previous value after a removal needs a getter. In a {@code Map}, only that key is removed.
 *   <li>A {@code Map} or collection with a setter and a {@code volatile} field is replaced atomically. Without a setter
 *       it is changed in place, so it must be thread-safe, and a collection is briefly empty.
 *   <li>With Spring Cloud, an {@code EnvironmentChangeEvent} is published and Spring Cloud rebinds the beans. It
 *       applies their defaults where a value is missing or invalid.
 * </ul>
 *
 * <p><b>Options</b> in an environment variable that matches several maps apply to the closest match ({@code
 * SHOP_TOKENS} is {@code shop.tokens} rather than {@code shopTokens}), or to none, with a warning. Startup fails if the
 * wrong map was opened first and already has the option.
 */
public final class P2pMaps {

    private final ReplicatedMaps maps;
    private final PayloadWriter writer;
    private final PayloadConverter converter;
    private final NamedOptions<Declared> options;
    private final Map<String, Known> known = new ConcurrentHashMap<>();

    /** One for each type, so that a map that is opened again keeps the index of its keys. */
    private final Map<Type, ObjectFormat<?>> keyFormats = new ConcurrentHashMap<>();

    /** One for each type, so that a map that is opened again keeps its cached values. */
    private final Map<ValueType, ObjectFormat<?>> valueFormats = new ConcurrentHashMap<>();

    private record ValueType(Type type, Text text) {}

    private record Known(ObjectFormat<?> keys, ObjectFormat<?> values) {}

    P2pMaps(ReplicatedMaps maps, PayloadWriter writer, PayloadConverter converter, NamedOptions<Declared> options) {
        this.maps = maps;
        this.writer = writer;
        this.converter = converter;
        this.options = options;
    }

    /**
     * Returns the map with that name. It exists as soon as a node writes to it.
     *
     * @param keys the type of its keys: text, numbers, enums, or a class whose objects are equal after a round trip
     *     through JSON
     * @throws IllegalArgumentException if the name is not valid
     */
    public <K, V> ReplicatedMap<K, V> map(String name, Class<K> keys, Class<V> values) {
        return open(name, keys, values);
    }

    /**
     * As {@link #map(String, Class, Class)}, for values of a generic type: {@code new
     * ParameterizedTypeReference<List<Price>>() {}}.
     */
    public <K, V> ReplicatedMap<K, V> map(String name, Class<K> keys, ParameterizedTypeReference<V> values) {
        return open(name, keys, values.getType());
    }

    private <K, V> ReplicatedMap<K, V> open(String name, Type keys, Type values) {
        ObjectFormat<?> keyFormat =
                keyFormats.computeIfAbsent(keys, type -> ObjectFormat.ofKeys(writer, converter, type));
        // Live properties are read as String, whatever type their writer has declared.
        Text text = name.equals(LiveProperties.MAP) ? Text.VERBATIM : Text.SERIALIZED;
        @SuppressWarnings("unchecked") // a format of that type
        ObjectFormat<V> valueFormat = (ObjectFormat<V>) valueFormats.computeIfAbsent(
                new ValueType(values, text), type -> new ObjectFormat<>(writer, converter, values, text));
        ReplicatedMap<K, V> map = maps.map(name, forCore(keys, keyFormat), valueFormat, options(name));
        known.put(name, new Known(keyFormat, valueFormat));
        return map;
    }

    /** The options that properties give to a map. */
    MapOptions options(String map) {
        return options.get(map).options();
    }

    /** The core's own formats write the same bytes, and their keys need no index. */
    @SuppressWarnings("unchecked") // each is a format of that type
    private static <K> MapFormat<K> forCore(Type keys, ObjectFormat<?> format) {
        return (MapFormat<K>) (keys == String.class ? MapFormat.TEXT : keys == byte[].class ? MapFormat.BYTES : format);
    }

    /** A key as an operator has typed it. Checked if this application has opened the map. */
    ByteBuffer key(String map, String key) {
        Known knownMap = known.get(map);
        return knownMap == null
                ? StandardCharsets.UTF_8.encode(key)
                : knownMap.keys().typed(key);
    }

    /** A value as an operator has typed it: text, or JSON. Checked if this application has opened the map. */
    ByteBuffer value(String map, String value) {
        Known knownMap = known.get(map);
        return knownMap == null
                ? StandardCharsets.UTF_8.encode(value)
                : knownMap.values().typed(value);
    }

    /** A value that an operator has given as bytes. Checked if this application has opened the map. */
    ByteBuffer value(String map, byte[] value) throws PayloadException {
        Known formats = known.get(map);
        if (formats != null) {
            formats.values().read(ByteBuffer.wrap(value));
        }
        return ByteBuffer.wrap(value);
    }
}
