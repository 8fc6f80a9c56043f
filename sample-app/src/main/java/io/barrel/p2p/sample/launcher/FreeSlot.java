package io.barrel.p2p.sample.launcher;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.StringUtils;

/**
 * Allows the same command to be started several times in one directory. Each process gets the lowest free number as
 * {@code sample.slot}. The name of the data directory contains it (see {@code application.yaml}), so that a restarted
 * node is the same node. If a port is taken, the next free one is used.
 */
final class FreeSlot implements EnvironmentPostProcessor, Ordered {

    private static final int SLOTS = 100;

    @Override
    public int getOrder() {
        return ConfigDataEnvironmentPostProcessor.ORDER + 1;
    }

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        if (SpringProperties.getProperty("spring.context.exit") != null) {
            // A training run for class data sharing starts no node, and must leave no file in an image.
            environment.getPropertySources().addFirst(new MapPropertySource("freeSlot", Map.of("sample.slot", 0)));
            return;
        }
        Path directory = Path.of(environment.getRequiredProperty("sample.directory"));
        // One process after the other, so that of nodes started together, the first also gets the first port.
        FileLocks.alone(directory, () -> {
            Map<String, Object> found = new HashMap<>(Map.of("sample.slot", claim(directory)));
            environment.getPropertySources().addFirst(new MapPropertySource("freeSlot", found));
            if (!StringUtils.hasText(environment.getProperty("barrel.p2p.cookie"))
                    && !environment.containsProperty("server.address")) {
                // The page has no login, so it stays on this host for as long as the node does.
                found.put("server.address", "127.0.0.1");
            }
            claim(directory, FreePorts.TCP, "server.address", "server.port", environment, found);
            claim(directory, FreePorts.UDP, "barrel.p2p.bind-address", "barrel.p2p.listen-port", environment, found);
        });
    }

    private static void claim(
            Path directory,
            FreePorts ports,
            String address,
            String port,
            ConfigurableEnvironment environment,
            Map<String, Object> found) {
        int wanted = environment.getProperty(port, Integer.class, 0);
        // 0 means any free port, and a negative number none.
        if (wanted > 0) {
            found.put(port, ports.claim(directory, environment.getProperty(address), wanted));
        }
    }

    /** Claims the lowest free slot of a directory until this process ends. */
    static int claim(Path directory) {
        for (int slot = 0; slot < SLOTS; slot++) {
            if (FileLocks.hold(directory, "node-" + slot + ".lock") != null) {
                return slot;
            }
        }
        throw new IllegalStateException("All " + SLOTS + " slots of " + directory.toAbsolutePath() + " are in use");
    }
}
