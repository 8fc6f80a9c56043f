package io.barrel.p2p.spring.boot.cache;

import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.spring.boot.cache.HashedKey.Schema;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.net.URI;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Hashes keys of caches so that equal keys have the same hash on all nodes. Different keys may have the same hash too,
 * such as {@code 1} and {@code "1"}: then both are evicted together. A part of a key whose {@code equals} is not known
 * contributes nothing, not even its class, because a proxy or a subclass may be equal to it. Any thread may call
 * it, and a concurrent map holds what it has learned about classes.
 */
final class CacheKeys {

    /** The maximum nesting of keys; a writer that returns its argument would recurse forever. */
    private static final int MAX_DEPTH = 32;

    /** The parameters of a method, which Spring wraps and does not expose. */
    private static final @Nullable Field PARAMETERS = ReflectionUtils.findField(SimpleKey.class, "params");

    /** Resolved lazily: their beans may depend on the cache manager. */
    private final Supplier<List<CacheKeyWriter>> writers;

    private final CacheWarnings warnings;
    private final Map<Class<?>, KeyType> types = new ConcurrentHashMap<>();

    /**
     * How the keys of a class of the application are hashed: by a writer, by the components of a record, or not at all.
     */
    private record KeyType(
            Schema schema,
            @Nullable CacheKeyWriter writer,
            @Nullable List<Method> components) {}

    CacheKeys(Supplier<List<CacheKeyWriter>> writers, CacheWarnings warnings) {
        this.writers = writers;
        this.warnings = warnings;
    }

    HashedKey hash(String cache, Object key) {
        String plain = plain(key);
        if (plain != null) {
            return new HashedKey(key, KeyHash.of(plain), null, Set.of());
        }
        Hashing hashing = new Hashing();
        try {
            KeyHash hash = KeyHash.of(hashing.text(key, 0));
            return new HashedKey(key, hash, hashing.omitted, hashing.schemas);
        } catch (RuntimeException e) {
            warnings.keyFailed(cache, key.getClass(), e);
            return new HashedKey(key, null, null, Set.of());
        }
    }

    private static @Nullable String plain(@Nullable Object part) {
        if (part instanceof Enum<?> constant) {
            return constant.name();
        }
        boolean plain = part == null
                || part instanceof String
                || ((part instanceof Number || part instanceof TemporalAccessor) && isOfJdk(part))
                || part instanceof Character
                || part instanceof Boolean
                || part instanceof UUID;
        return plain ? String.valueOf(part) : null;
    }

    private static boolean isOfJdk(Object part) {
        return part.getClass().getName().startsWith("java.");
    }

    private KeyType typeOf(Class<?> type) {
        KeyType known = types.get(type);
        if (known == null) {
            known = inspect(type, writers.get());
            types.put(type, known);
        }
        return known;
    }

    private static KeyType inspect(Class<?> type, List<CacheKeyWriter> writers) {
        CacheKeyWriter writer = writers.stream()
                .filter(candidate -> candidate.type().isAssignableFrom(type))
                .findFirst()
                .orElse(null);
        if (!type.isRecord()) {
            // One schema for all classes, because their instances may be equal to each other.
            List<String> written = writers.stream()
                    .map(CacheKeyWriter::type)
                    .filter(other -> !other.isRecord())
                    .map(Class::getName)
                    .sorted()
                    .toList();
            return new KeyType(Schema.of("the CacheKeyWriter beans", written.toString()), writer, null);
        }
        RecordComponent[] components = type.getRecordComponents();
        List<Method> accessors =
                Arrays.stream(components).map(RecordComponent::getAccessor).toList();
        if (writer == null
                && RecordTypes.hasGeneratedEquals(type)
                && accessors.stream().allMatch(Method::trySetAccessible)) {
            return new KeyType(Schema.of(type.getName(), Arrays.toString(components)), null, accessors);
        }
        return new KeyType(Schema.of(type.getName(), writer == null ? "unknown" : "writer"), writer, null);
    }

    /** Builds the text of one key, and collects its schemas and whether it is exact. */
    private final class Hashing {

        private final Set<Schema> schemas = new HashSet<>(2);
        private @Nullable Class<?> omitted;

        String text(@Nullable Object part, int depth) {
            String plain = plain(part);
            if (part == null || plain != null) {
                return String.valueOf(plain);
            }
            if (depth == MAX_DEPTH) {
                throw new IllegalArgumentException("the key is nested more than " + MAX_DEPTH + " levels deep");
            }
            if (part instanceof SimpleKey && PARAMETERS != null) {
                ReflectionUtils.makeAccessible(PARAMETERS);
                return text(ReflectionUtils.getField(PARAMETERS, part), depth);
            }
            if (part.getClass().isArray()) {
                return join(texts(Arrays.asList(ObjectUtils.toObjectArray(part)), depth));
            }
            if (part instanceof List<?> list) {
                return join(texts(list, depth));
            }
            String text = ofJdk(part, depth);
            return text == null ? ofApplication(part, depth) : text;
        }

        /** Null if it is not a JDK type whose {@code equals} is known. */
        private @Nullable String ofJdk(Object part, int depth) {
            if ((part instanceof SortedSet<?> set && set.comparator() != null)
                    || (part instanceof SortedMap<?, ?> map && map.comparator() != null)) {
                // A sorted collection decides equality by its comparator, which is unknown here.
                return null;
            }
            if (part instanceof Set<?> set) {
                return join(texts(set, depth).stream().sorted().toList());
            }
            if (part instanceof Map<?, ?> map) {
                return text(map.entrySet(), depth);
            }
            if (part instanceof Map.Entry<?, ?> entry) {
                return text(Arrays.asList(entry.getKey(), entry.getValue()), depth);
            }
            if (part instanceof Optional<?> optional) {
                return text(optional.orElse(null), depth + 1);
            }
            if (part instanceof Date date) {
                return String.valueOf(millis(date));
            }
            if (part instanceof URI) {
                // Scheme, host and escapes are compared case-insensitively.
                return part.toString().toLowerCase(Locale.ROOT);
            }
            boolean named = (part instanceof TemporalAmount && isOfJdk(part))
                    || part instanceof ZoneId
                    || part instanceof Locale
                    || part instanceof Currency
                    || part instanceof Class
                    || part instanceof Method;
            return named ? part.toString() : null;
        }

        @SuppressWarnings("JavaUtilDate") // the key is a Date
        private static long millis(Date date) {
            return date.getTime();
        }

        private String ofApplication(Object part, int depth) {
            KeyType type = typeOf(part.getClass());
            schemas.add(type.schema());
            CacheKeyWriter writer = type.writer();
            if (writer != null) {
                return text(writer.identityOf(part), depth + 1);
            }
            List<Method> components = type.components();
            if (components == null) {
                omitted = part.getClass();
                return part instanceof Record ? "?" + part.getClass().getName() : "?";
            }
            List<@Nullable Object> values = new ArrayList<>();
            components.forEach(accessor -> values.add(ReflectionUtils.invokeMethod(accessor, part)));
            return join(texts(values, depth));
        }

        private List<String> texts(Collection<?> parts, int depth) {
            List<String> texts = new ArrayList<>(parts.size());
            for (Object part : parts) {
                texts.add(text(part, depth + 1));
            }
            return texts;
        }

        private static String join(List<String> texts) {
            StringBuilder joined = new StringBuilder("(");
            texts.forEach(text -> joined.append(text.length()).append(':').append(text));
            return joined.toString();
        }
    }
}
