package io.barrel.p2p.spring.boot.map;

import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.util.StringUtils;

/** Properties below some prefixes, which may change at any time. Any thread may read them from the concurrent map. */
final class LivePropertySource extends EnumerablePropertySource<Map<String, String>> {

    private final Collection<String> prefixes;

    LivePropertySource(String name, Collection<String> prefixes) {
        super(name, new ConcurrentHashMap<>());
        this.prefixes = prefixes;
    }

    /** Whether a property may come from here. */
    boolean accepts(String property) {
        return prefixes.stream().anyMatch(prefix -> property.startsWith(prefix + "."));
    }

    @Override
    public String[] getPropertyNames() {
        return StringUtils.toStringArray(source.keySet());
    }

    @Override
    public @Nullable Object getProperty(String name) {
        return source.get(name);
    }
}
