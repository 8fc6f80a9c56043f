package io.barrel.p2p.spring.boot.map;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.internal.client.map.RawEntry;
import io.barrel.p2p.map.MapStatus;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging;
import io.barrel.p2p.spring.boot.internal.endpoint.Paging.Page;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SanitizableData;

/**
 * The maps in which a node knows entries, and those that its application has opened.
 *
 * @param maps a page of them, by name
 * @param total how many there are
 * @param matching how many of them match the search
 */
record MapsDescriptor(List<Summary> maps, int total, int matching) implements OperationResponseBody {

    static MapsDescriptor of(List<MapStatus> maps, Paging paging) {
        Page<Summary> page = paging.search(maps.stream(), MapStatus::name, Summary::of);
        return new MapsDescriptor(page.rows(), maps.size(), page.matching());
    }

    /**
     * A map.
     *
     * @param map its name
     * @param entries how many keys have a value
     * @param hidden how many more have one that only a later version understands
     */
    public record Summary(String map, int entries, int hidden) {

        private static Summary of(MapStatus map) {
            return new Summary(map.name(), map.entries(), map.hidden());
        }
    }

    /**
     * What is in a map.
     *
     * @param entries a page of them, by key
     * @param total how many there are
     * @param matching how many of them match the search and the key
     * @param keysShown false if the caller may not see the entries
     * @param valuesShown false if the values are asterisks
     */
    public record Content(
            String map, List<Entry> entries, int total, int matching, boolean keysShown, boolean valuesShown)
            implements OperationResponseBody {

        static Content counts(MapStatus map) {
            return new Content(map.name(), List.of(), map.entries(), map.entries(), false, false);
        }

        /** Describes the entries whose key matches, and is {@code key} unless that is null. */
        static Content of(
                MapStatus map, Stream<RawEntry> entries, @Nullable String key, Paging paging, boolean showValues) {
            Page<Entry> page = paging.select(
                    entries.filter(entry -> (key == null || key.equals(entry.key())) && paging.matches(entry.key())),
                    Comparator.comparing(RawEntry::key),
                    entry -> showValues
                            ? Entry.of(entry.key(), entry.value())
                            : new Entry(entry.key(), SanitizableData.SANITIZED_VALUE, null));
            // The map may have grown since it was counted.
            int total = Math.max(map.entries(), page.matching());
            return new Content(map.name(), page.rows(), total, page.matching(), true, showValues);
        }
    }

    /**
     * A change made by an operator.
     *
     * @param change written or removed
     */
    public record Change(String map, String key, String change) implements OperationResponseBody {}

    /**
     * A key and its value, as text: bytes that are not UTF-8 become replacement characters.
     *
     * @param value asterisks, unless barrel.p2p.map.show-values is set
     * @param valueBase64 the bytes of a value that is shown and is not UTF-8
     */
    public record Entry(String key, String value, @Nullable String valueBase64) {

        private static Entry of(String key, ByteBuffer value) {
            String text = UTF_8.decode(value.duplicate()).toString();
            return new Entry(
                    key,
                    text,
                    UTF_8.encode(text).equals(value)
                            ? null
                            : UTF_8.decode(Base64.getEncoder().encode(value.duplicate()))
                                    .toString());
        }
    }
}
