package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.runtime.join.ReadyName;
import io.barrel.p2p.spring.boot.actuate.HealthProperties;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.springframework.core.env.Environment;

/** Passes the properties that decide when a node may start without its cluster on to the node. */
final class BootstrapSettings {

    private BootstrapSettings() {}

    /** Binds the timeout itself, because it also applies to an application without health indicators. */
    static StartConfig of(P2pProperties properties, Environment environment) {
        return StartConfig.builder()
                .bootstrapTimeout(PropertyBindHandler.binder(environment)
                        .bind(P2pProperties.PREFIX + ".health.bootstrap-timeout", Duration.class)
                        .orElse(StartConfig.DEFAULT.bootstrapTimeout()))
                .forceStart(properties.forceStart())
                .build();
    }

    static void apply(HealthProperties health, BarrelP2pConfig.Builder node) {
        String name = name(health);
        if (!name.matches("[\\w.-]*")) {
            throw new InvalidConfigurationException(
                    "health.ready-dns-name", name, "must be a host name without a port");
        }

        if (!name.isEmpty() && health.minimumPeers() == 1) {
            node.with(new ReadyName(name));
        }
    }

    /** The problem of a name that has no effect. */
    static Optional<Problem> ignored(HealthProperties health) {
        return name(health).isEmpty() || health.minimumPeers() == 1
                ? Optional.empty()
                : Optional.of(ProblemCode.CONFIGURATION_IGNORED.warning(
                        "barrel.p2p.health.ready-dns-name",
                        "barrel.p2p.health.ready-dns-name has no effect, because barrel.p2p.health.minimum-peers is "
                                + health.minimumPeers() + ".",
                        "Set that minimum to 1, or remove the name."));
    }

    private static String name(HealthProperties health) {
        return Objects.requireNonNullElse(health.readyDnsName(), "").strip();
    }
}
