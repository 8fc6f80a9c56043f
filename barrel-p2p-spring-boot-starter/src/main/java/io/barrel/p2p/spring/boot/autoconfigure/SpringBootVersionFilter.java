package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.spring.boot.internal.support.Switches;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Keeps the starter's auto-configurations from being loaded on Spring Boot 3, where any of them could fail with a
 * {@code NoClassDefFoundError}. The start fails with the version instead, unless the node is turned off. Uses only what
 * Spring Boot 3 has, too. Warns on the first releases of Spring Boot 4, where most of the starter works.
 */
final class SpringBootVersionFilter implements AutoConfigurationImportFilter, EnvironmentAware {

    private static final Logger log = LoggerFactory.getLogger(SpringBootVersionFilter.class);

    private static final String OURS = "io.barrel.p2p.spring.boot.";

    private final @Nullable String version;
    private final boolean supported;
    private boolean enabled = true;

    SpringBootVersionFilter() {
        this(SpringBootVersion.getVersion());
    }

    /** @param version null if it is not known */
    SpringBootVersionFilter(@Nullable String version) {
        this.version = version;
        this.supported = version == null || !version.matches("[0-3]\\..*");
    }

    @Override
    public void setEnvironment(Environment environment) {
        enabled = Switches.read(environment, Switches.NODE, true);
        if (enabled && version != null && version.matches("4\\.0\\.[0-3](-.*)?")) {
            log.atWarn()
                    .log(
                            "Spring Boot {} is too old for Barrel P2P: clearing all caches needs Spring 7.0.2. Upgrade to Spring Boot 4.0.4 or later",
                            version);
        }
    }

    @Override
    public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[candidates.length];
        for (int i = 0; i < candidates.length; i++) {
            String candidate = candidates[i];
            matches[i] = supported || candidate == null || !candidate.startsWith(OURS);
            if (!matches[i] && enabled) {
                throw new NodeStartException(
                        NodeStartException.Kind.UNSUPPORTED_RUNTIME,
                        "Barrel P2P needs Spring Boot 4, and this application runs on Spring Boot " + version + ".",
                        "Upgrade to Spring Boot 4.0.4 or later. Until then, set barrel.p2p.enabled=false to start"
                                + " without a node.",
                        null);
            }
        }
        return matches;
    }
}
