package io.barrel.p2p.spring.boot.map;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.CollectionFactory;
import org.springframework.core.convert.ConversionException;

/**
 * The values of one bean before live properties changed it. Binding only ever sets and adds, so a removed property has
 * to be undone. Only the path of a property's name is inspected. For one thread at a time.
 */
final class OriginalValues {

    /** The number of elements of the bean's prefix. */
    private final int prefix;

    /** The original value of each property, also of a nested object, at or below which there is a live property. */
    private final Map<ConfigurationPropertyName, Optional<Object>> originals = new HashMap<>();

    OriginalValues(int prefix) {
        this.prefix = prefix;
    }

    /** Before a live property is bound. */
    void remember(Object bean, ConfigurationPropertyName name) {
        BeanProperty property = BeanProperty.find(bean, name, prefix);
        for (int length = prefix + 1; property != null; length++) {
            Object value = property.get();
            originals.computeIfAbsent(
                    name.chop(length), key -> Optional.ofNullable(value).map(OriginalValues::snapshot));
            if (property.isContainer() || length == name.getNumberOfElements()) {
                return;
            }
            property = BeanProperty.find(value == null ? defaults(property) : value, name, length);
        }
    }

    private static Object snapshot(Object value) {
        if (value instanceof Map<?, ?> map) {
            return new LinkedHashMap<>(map);
        }
        return value instanceof Collection<?> elements ? new ArrayList<>(elements) : value;
    }

    /** A new nested object, as binding is about to create it; null without a default constructor. */
    private static @Nullable Object defaults(BeanProperty property) {
        Class<?> type = property.type().toClass();
        boolean creatable =
                Stream.of(type.getDeclaredConstructors()).anyMatch(constructor -> constructor.getParameterCount() == 0);
        return creatable ? BeanUtils.instantiateClass(type) : null;
    }

    /**
     * Undoes a live property. A list, a record or the entry of a map that other live properties still set is left to
     * binding, which re-creates them.
     *
     * @param remaining the other live properties
     */
    void restore(Object bean, ConfigurationPropertyName name, List<ConfigurationPropertyName> remaining) {
        try {
            restore(BeanProperty.find(bean, name, prefix), name, prefix + 1, remaining);
        } finally {
            originals.keySet().removeIf(path -> within(path, remaining).isEmpty());
        }
    }

    private void restore(
            @Nullable BeanProperty property,
            ConfigurationPropertyName name,
            int length,
            List<ConfigurationPropertyName> remaining) {
        if (property == null || !originals.containsKey(name.chop(length))) {
            return;
        }
        Object original =
                Objects.requireNonNull(originals.get(name.chop(length))).orElse(null);
        List<ConfigurationPropertyName> others = within(name.chop(length), remaining);
        Object value = property.get();
        BeanProperty nested = property.isContainer() ? null : BeanProperty.find(value, name, length);
        if (original == null && others.isEmpty() && property.setter() != null) {
            property.set(null);
        } else if (value instanceof Map<?, ?> map) {
            Object key = key(property, map, name, length);
            if (key != null && others.stream().noneMatch(other -> key.equals(key(property, map, other, length)))) {
                restoreEntry(property, map, key, original instanceof Map<?, ?> entries ? entries : Map.of());
            }
        } else if (nested != null && nested.isMutable()) {
            restore(nested, name, length + 1, others);
        } else if (others.isEmpty() && value instanceof Collection<?> present && original instanceof List<?> elements) {
            restoreElements(property, present, elements);
        } else if (others.isEmpty()) {
            property.set(original);
        }
    }

    private static List<ConfigurationPropertyName> within(
            ConfigurationPropertyName path, List<ConfigurationPropertyName> names) {
        return names.stream()
                .filter(name -> path.equals(name) || path.isAncestorOf(name))
                .toList();
    }

    /** The key of the entry that a property sets. A key may have dots, so the longest that the map has is taken. */
    private static @Nullable Object key(
            BeanProperty property, Map<?, ?> map, ConfigurationPropertyName name, int from) {
        Class<?> type = property.type().asMap().getGeneric(0).toClass();
        for (int end = name.getNumberOfElements(); end > from; end--) {
            String text = IntStream.range(from, end)
                    .mapToObj(i -> name.getElement(i, Form.ORIGINAL))
                    .collect(Collectors.joining("."));
            Object key = convert(text, type);
            if (key != null && map.containsKey(key)) {
                return key;
            }
        }
        return null;
    }

    private static @Nullable Object convert(String text, Class<?> type) {
        try {
            return ApplicationConversionService.getSharedInstance().convert(text, type);
        } catch (ConversionException e) {
            // The text continues beyond the key.
            return null;
        }
    }

    @SuppressWarnings("unchecked") // the entry was in this map
    private static void restoreEntry(BeanProperty property, Map<?, ?> present, Object key, Map<?, ?> original) {
        change(property, (Map<Object, Object>) present, () -> new LinkedHashMap<Object, Object>(present), map -> {
            if (original.containsKey(key)) {
                map.put(key, original.get(key));
            } else {
                map.remove(key);
            }
        });
    }

    @SuppressWarnings("unchecked") // the elements were in this collection
    private static void restoreElements(BeanProperty property, Collection<?> present, List<?> original) {
        change(
                property,
                (Collection<Object>) present,
                () -> CollectionFactory.createApproximateCollection(present, original.size()),
                elements -> {
                    elements.clear();
                    elements.addAll(original);
                });
    }

    /**
     * Changes a copy if a setter can publish it, otherwise the container itself.
     *
     * @param modifiable a substitute for a container that cannot be changed
     */
    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // the copy has the class of the container
    private static <T> void change(BeanProperty property, T present, Supplier<T> modifiable, Consumer<T> change) {
        T changed = property.setter() == null ? present : (T) CopyOnWriteBinding.copy(present);
        try {
            change.accept(changed);
        } catch (UnsupportedOperationException e) {
            changed = modifiable.get();
            change.accept(changed);
        }
        property.set(changed);
        if (property.get() == present && changed != present) {
            // The setter merges into the container that the bean has.
            change.accept(present);
        }
    }
}
