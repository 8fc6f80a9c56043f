package io.barrel.p2p.spring.boot.map;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.util.StringUtils;

/** Properties below some prefixes, which may change at any time. Any thread may read them from the concurrent map. */
final class LivePropertySource extends EnumerablePropertySource<Map<String, String>> {

    private final Collection<String> prefixes;

    @SuppressWarnings("ThreadLocalUsage") // each application has its own live properties
    private final ThreadLocal<Function<String, @Nullable String>> substitutes = new ThreadLocal<>();

    LivePropertySource(String name, Collection<String> prefixes) {
        super(name, new ConcurrentHashMap<>());
        this.prefixes = prefixes;
    }

    /** Whether a property may come from here. */
    boolean accepts(String property) {
        return prefixes.stream().anyMatch(prefix -> property.startsWith(prefix + "."));
    }

    /** Runs a look-up in which this thread gets a substitute for each value, by the property's name; null hides it. */
    <T extends @Nullable Object> T substituting(Function<String, @Nullable String> substitute, Supplier<T> lookUp) {
        substitutes.set(substitute);
        try {
            return lookUp.get();
        } finally {
            substitutes.remove();
        }
    }

    boolean isSubstituting() {
        return substitutes.get() != null;
    }

    @Override
    public String[] getPropertyNames() {
        return StringUtils.toStringArray(source.keySet());
    }

    @Override
    public @Nullable Object getProperty(String name) {
        String value = source.get(name);
        return value != null && isSubstituting() ? substitutes.get().apply(name) : value;
    }
}
