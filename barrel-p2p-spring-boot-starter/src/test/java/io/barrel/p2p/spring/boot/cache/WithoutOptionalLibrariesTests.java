package io.barrel.p2p.spring.boot.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;

/** Caches in applications that lack libraries which these tests have. */
class WithoutOptionalLibrariesTests {

    /** Returns whether an eviction reached the other node. */
    public static final class Program implements Callable<Boolean> {

        @Override
        public Boolean call() {
            List<Cache> caches = LinkedEvictions.of(2).stream()
                    .map(node -> new WrappedCacheManager(
                            new ConcurrentMapCacheManager(),
                            new SharedCaches(node, List::of),
                            cache -> false,
                            name -> null))
                    .map(manager -> Objects.requireNonNull(manager.getCache("prices")))
                    .toList();
            caches.get(0).put("apple", 1);
            return caches.get(0).get("apple") != null
                    && !caches.get(1).evictIfPresent("apple")
                    && caches.get(0).get("apple") == null;
        }
    }

    private static URLClassLoader without(String artifacts) throws IOException {
        List<URL> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!entry.matches(".*(" + artifacts + ")-[^/\\\\]*jar")) {
                jars.add(Path.of(entry).toUri().toURL());
            }
        }
        return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** Spring lists the methods of each bean, which loads all types in their signatures. */
    @ParameterizedTest
    @ValueSource(
            classes = {P2pCacheManager.class, WrappedCacheManager.class, P2pCaches.class, LocalCacheManagers.class})
    void beanNeedsNoActuator(Class<?> bean) throws Exception {
        try (URLClassLoader loader = without("spring-boot-actuator")) {
            assertThat(loader.loadClass(bean.getName()).getDeclaredMethods()).isNotEmpty();
        }
    }

    @Test
    void wrappedManagerNeedsNeitherCaffeineNorTransactions() throws Exception {
        try (URLClassLoader loader = without("caffeine|spring-context-support|spring-tx|spring-boot-cache")) {
            assertThatExceptionOfType(NoClassDefFoundError.class)
                    .isThrownBy(() -> loader.loadClass(P2pCacheManager.class.getName()));
            Object program =
                    loader.loadClass(Program.class.getName()).getConstructor().newInstance();
            assertThat(((Callable<?>) program).call()).isEqualTo(true);
        }
    }
}
