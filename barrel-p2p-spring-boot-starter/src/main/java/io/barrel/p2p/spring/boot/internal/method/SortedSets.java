package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.CollectionType;

/**
 * Reads a set in an order that depends only on its elements. A {@link HashSet} does not do that for elements whose
 * hashes collide, or that have no {@code hashCode}. Any thread.
 */
@SuppressWarnings("serial") // never serialized
final class SortedSets extends ValueDeserializerModifier {

    /** The hash comes first, because the JSON of an element alone may have fields that the key leaves out. */
    private static final Comparator<Element> ORDER = Comparator.comparingInt(Element::hash)
            .thenComparing(element -> element.json().obtain());

    private final JsonMapper original;

    private record Element(@Nullable Object value, int hash, SingletonSupplier<String> json) {}

    private SortedSets(JsonMapper original) {
        this.original = original;
    }

    /** For a copy of the mapper. It sorts what the mapper reads as a {@link HashSet}, and no other collection. */
    static SimpleModule of(JsonMapper mapper) {
        return new SimpleModule("barrel-p2p-sorted-sets").setDeserializerModifier(new SortedSets(mapper));
    }

    @Override
    public ValueDeserializer<?> modifyCollectionDeserializer(
            DeserializationConfig config,
            CollectionType type,
            BeanDescription.Supplier description,
            ValueDeserializer<?> deserializer) {
        return type.hasRawClass(HashSet.class) ? new Sorting(deserializer) : deserializer;
    }

    private Element element(@Nullable Object value) {
        return new Element(value, hash(value), SingletonSupplier.of(() -> json(value)));
    }

    /** 0 if the hash may differ between two reads, as that of a container of objects without {@code hashCode} does. */
    private static int hash(@Nullable Object value) {
        if (value == null || value instanceof Record || value instanceof Collection || value instanceof Map) {
            return 0;
        }
        return value.hashCode() == System.identityHashCode(value) ? 0 : value.hashCode();
    }

    private String json(@Nullable Object value) {
        String type = value == null ? "" : value.getClass().getName();
        try {
            return type + original.writeValueAsString(value);
        } catch (JacksonException e) {
            PayloadCheck.logger.debug("A {} is sorted by its hash", type, ConversionFailures.redact(e));
            return type + Objects.hashCode(value);
        }
    }

    private final class Sorting extends DelegatingDeserializer {

        Sorting(ValueDeserializer<?> deserializer) {
            super(deserializer);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> deserializer) {
            return new Sorting(deserializer);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            if (!json.isExpectedStartArrayToken()) {
                return super.deserialize(json, context);
            }
            // Sorted in place, because Jackson adds the targets of forward references later.
            Set<@Nullable Object> set = new LinkedHashSet<>();
            Object read = super.deserialize(json, context, set);
            List<Element> sorted =
                    set.stream().map(SortedSets.this::element).sorted(ORDER).toList();
            set.clear();
            sorted.forEach(element -> set.add(element.value()));
            return read;
        }
    }
}
