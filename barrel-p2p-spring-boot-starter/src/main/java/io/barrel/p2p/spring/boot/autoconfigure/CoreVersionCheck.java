package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.runtime.engine.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Fails the start if the core is of another release. The starter uses the core's internals, even without a node, so a
 * {@link LinkageError} could otherwise occur at any time.
 */
final class CoreVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    static final Resource STARTER_VERSION = new ClassPathResource("version.properties", CoreVersionCheck.class);

    private static final String REMEDY = "Use one release of all Barrel P2P modules: import barrel-p2p-bom, and remove"
            + " their versions from your build. If you build them from source, install them together.";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        check(Version.current());
    }

    static void check(String core) {
        if (!starterVersion().equals(core)) {
            throw new NodeStartException(
                    NodeStartException.Kind.INCOMPATIBLE_LIBRARY,
                    "barrel-p2p-spring-boot-starter " + starterVersion() + " cannot run with barrel-p2p-core " + core
                            + ".",
                    REMEDY,
                    null);
        }
    }

    private static String starterVersion() {
        try {
            return PropertiesLoaderUtils.loadProperties(STARTER_VERSION).getProperty("version", "");
        } catch (IOException e) {
            throw new UncheckedIOException("The starter's version cannot be read", e);
        }
    }
}
