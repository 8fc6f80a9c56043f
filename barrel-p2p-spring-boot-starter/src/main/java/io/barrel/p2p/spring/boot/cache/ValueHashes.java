package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.internal.base.Sha256;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NativeDetector;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * Hashes the whole state of a value with SHA-256, so that the same hash on two nodes proves the same value. It reads
 * all fields: {@code equals} and JSON may leave some out. One instance hashes one value.
 */
final class ValueHashes {

    private static final int MAX_OBJECTS = 100_000;
    private static final int MAX_DEPTH = 64;

    /** The classes whose text shows their whole state, as does that of boxed primitives and of {@code java.time}. */
    private static final Set<Class<?>> TEXTUAL = Set.of(
            String.class,
            BigDecimal.class,
            BigInteger.class,
            UUID.class,
            URI.class,
            Locale.class,
            Currency.class,
            Class.class);

    private final IdentityHashMap<Object, Integer> path = new IdentityHashMap<>();
    private MessageDigest digest = Sha256.newDigest();
    private int objects;

    private ValueHashes() {}

    /**
     * The hash of a value under a key of that class, which distinguishes keys with the same text.
     *
     * @return null if some of its state cannot be read, if it is too large, or if it is modified in the meantime
     */
    static @Nullable KeyHash of(Object key, @Nullable Object value) {
        ValueHashes hashes = new ValueHashes();
        try {
            hashes.text(key.getClass().getName());
            hashes.add(value);
        } catch (ReflectiveOperationException | RuntimeException e) {
            return null;
        }
        ByteBuffer hash = ByteBuffer.wrap(hashes.digest.digest());
        return new KeyHash(hash.getLong(), hash.getLong());
    }

    private void add(@Nullable Object value) throws ReflectiveOperationException {
        if (++objects > MAX_OBJECTS || path.size() > MAX_DEPTH) {
            throw new IllegalArgumentException("too large");
        }
        if (value == null) {
            text("null");
            return;
        }
        Class<?> type = value.getClass();
        text(type.getName());
        if (value instanceof Enum<?> constant) {
            text(constant.name());
        } else if (TEXTUAL.contains(type)
                || ClassUtils.isPrimitiveWrapper(type)
                || type.getPackageName().equals("java.time")) {
            text(value.toString());
        } else if (value instanceof byte[] bytes) {
            text("" + bytes.length);
            digest.update(bytes);
        } else if (path.containsKey(value)) {
            text("cycle " + path.get(value));
        } else {
            path.put(value, path.size());
            addParts(value, type);
            path.remove(value);
        }
    }

    @SuppressWarnings("JavaUtilDate") // the value may be a Date
    private void addParts(Object value, Class<?> type) throws ReflectiveOperationException {
        if (type.isArray()) {
            addAll(Arrays.asList(ObjectUtils.toObjectArray(value)), true);
        } else if (!type.getName().startsWith("java.")) {
            addFields(value);
        } else if (value instanceof Collection<?> elements) {
            addAll(elements, isOrdered(elements));
        } else if (value instanceof Map<?, ?> map) {
            List<Object[]> entries = new ArrayList<>();
            map.forEach((key, mapped) -> entries.add(new Object[] {key, mapped}));
            addAll(entries, isOrdered(map.keySet()));
        } else if (value instanceof Optional<?> optional) {
            add(optional.orElse(null));
        } else if (value instanceof Date date) {
            // The text of a Timestamp has its nanoseconds.
            text(date.getTime() + " " + date);
        } else {
            addFields(value);
        }
    }

    private static boolean isOrdered(Collection<?> elements) {
        return elements.spliterator().hasCharacteristics(Spliterator.ORDERED);
    }

    /** The order in which a hash table iterates differs from node to node, and is not state. */
    private void addAll(Collection<?> elements, boolean ordered) throws ReflectiveOperationException {
        text("" + elements.size());
        MessageDigest outer = digest;
        List<byte[]> unordered = new ArrayList<>();
        digest = ordered ? outer : Sha256.newDigest();
        for (Object element : elements) {
            add(element);
            if (!ordered) {
                unordered.add(digest.digest());
            }
        }
        digest = outer;
        unordered.stream().sorted(Arrays::compare).forEach(outer::update);
    }

    /** Fails for a class of a module that is not open. */
    private void addFields(Object value) throws ReflectiveOperationException {
        if (NativeDetector.inNativeImage()) {
            throw new IllegalAccessException("reflection may not show all fields");
        }
        for (Class<?> type = value.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    text(field.getName());
                    add(field.get(value));
                }
            }
        }
    }

    /** As UTF-16, in which unpaired surrogates stay distinct. */
    private void text(String text) {
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + Character.BYTES * text.length());
        bytes.putInt(text.length()).asCharBuffer().put(text);
        digest.update(bytes.rewind());
    }
}
