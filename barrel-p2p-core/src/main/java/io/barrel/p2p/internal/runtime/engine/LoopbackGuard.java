package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.DnsDiscovery;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.discovery.ThisHost;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node that anybody could join on loopback, and fails its start if a setting reaches beyond its host. Used by
 * the thread that starts the node, which it may block for name look-ups and for the discovery directory.
 */
public final class LoopbackGuard {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.NodeAssembly");

    private static final String LOOPBACK = "127.0.0.1";
    private static final String SET_A_COOKIE = "set barrel.p2p.cookie to the same secret on all nodes, such as the"
            + " output of: head -c 32 /dev/urandom | base64";

    private final BarrelP2pConfig config;
    private final List<DiscoveryBackend> backends;
    private final boolean confined;

    /** Marks the configuration of an application's test. Its node stays on loopback whatever the settings say. */
    public enum InTest implements PartConfig {
        INSTANCE
    }

    /**
     * Creates the guard of one start.
     *
     * @param backends all sources of seed nodes, including {@code contact-nodes}
     */
    public LoopbackGuard(BarrelP2pConfig config, NodeRuntime runtime, List<DiscoveryBackend> backends) {
        this.config = config;
        this.backends = backends;
        this.confined = isOpen(config.auth()) && !runtime.isForTests();
    }

    /** Whether the public cookie is all that a peer needs. In a strict cluster, {@link AuthConfig} rules that out. */
    public static boolean isOpen(AuthConfig auth) {
        return auth.cookie().isPlaceholder() && auth.trustMode() != TrustMode.STRICT;
    }

    /** Whether a setting that reaches beyond this host must fail the start. */
    public static boolean refusesOtherHosts(BarrelP2pConfig config) {
        return isOpen(config.auth()) && !config.parts().contains(InTest.INSTANCE);
    }

    /** The failure of a start with a setting that reaches beyond this host, as a clause describes it. */
    public static NodeStartException refusal(String setting) {
        return new NodeStartException(
                NodeStartException.Kind.UNSAFE_CONFIGURATION,
                "barrel.p2p.cookie is empty, missing or the public default, which works only on loopback, but "
                        + LogSafeText.of(setting) + ".",
                "To form a cluster with other hosts, " + SET_A_COOKIE + System.lineSeparator()
                        + "If such a cluster runs already, also set barrel.p2p.previous-cookies=barrel_p2p until all its"
                        + " nodes have the secret. To run on this host alone, remove that setting.",
                null);
    }

    /** Fails if the configuration reaches beyond this host. */
    void checkSettings() {
        if (!confined) {
            return;
        }
        if (refusesOtherHosts(config)) {
            requireLoopback("barrel.p2p.bind-address", config.bindAddress());
            requireLoopback("barrel.p2p.advertise-address", config.advertiseHost());
            backends.forEach(this::check);
        }
        log.atInfo().log(
                "This node has no secret, so it listens on loopback only. To open it to other hosts, " + SET_A_COOKIE);
    }

    private static void requireLoopback(String property, @Nullable String host) {
        if (host != null && !ThisHost.isLoopback(host)) {
            throw refusal(property + " is " + host);
        }
    }

    private void check(DiscoveryBackend backend) {
        if (backend instanceof StaticDiscovery list) {
            seedNodes(list).forEach(this::check);
        } else if (backend instanceof DnsDiscovery dns) {
            dns.names().forEach(this::check);
        } else if (!(backend instanceof FileDiscovery || backend instanceof NodeRegistry)) {
            throw refusal("the discovery backend '" + backend.name() + "' may find other hosts");
        }
    }

    private static List<ContactSpec> seedNodes(StaticDiscovery list) {
        try {
            return list.specs();
        } catch (IOException e) {
            log.atDebug().setCause(e).log("The topology file is not checked, and discovery will report it");
            return List.of();
        }
    }

    /** Instances that bind the default address would miss each other at another one, such as Debian's 127.0.1.1. */
    private void check(ContactSpec seed) {
        String host = hostOf(seed);
        if (!ThisHost.isLoopback(host)) {
            throw refusal("the seed node " + seed + " is not on loopback");
        }
        if (config.bindAddress() == null && !ThisHost.resolvesTo(host, bindAddress())) {
            throw refusal("the seed node " + seed + " is not at " + bindAddress() + ", where such nodes listen");
        }
    }

    private static String hostOf(ContactSpec seed) {
        if (seed instanceof ContactSpec.Named named) {
            return named.address().host();
        }
        if (seed instanceof ContactSpec.At at) {
            return at.address().host();
        }
        if (seed instanceof ContactSpec.Dns dns) {
            return dns.name();
        }
        throw new UnhandledCaseException(seed);
    }

    /**
     * Fails if a node of another host uses a shared discovery directory. Each node writes its file first, so of two
     * that start together, at least one finds the other.
     */
    void checkDirectories(Peer self) {
        if (!confined || !refusesOtherHosts(config)) {
            return;
        }
        for (DiscoveryBackend backend : backends) {
            if (backend instanceof FileDiscovery directory && !directory.isWithin(config.dataDir())) {
                fileOfAnotherHost(directory, self).ifPresent(file -> {
                    throw refusal(
                            "a node of another host has written " + file + " (delete that file if the node is gone)");
                });
            }
        }
    }

    private static Optional<Path> fileOfAnotherHost(FileDiscovery directory, Peer self) {
        try {
            directory.announce(self);
        } catch (IOException e) {
            log.atDebug().setCause(e).log("This node has no endpoint file, which discovery will report");
        }
        Optional<Path> file = Optional.empty();
        try {
            file = directory.fileOfAnotherHost();
            if (file.isPresent()) {
                directory.withdraw(self.node());
            }
        } catch (IOException e) {
            log.atDebug().setCause(e).log("The discovery directory is not accessible, which discovery will report");
        }
        return file;
    }

    /** The address to bind. */
    String bindAddress() {
        String bind = allowed(config.bindAddress());
        if (bind != null) {
            return bind;
        }
        return confined ? Objects.requireNonNullElse(advertiseHost(), LOOPBACK) : "0.0.0.0";
    }

    /** The host to advertise; null to derive it from the address that is bound. */
    @Nullable
    String advertiseHost() {
        return allowed(config.advertiseHost());
    }

    private @Nullable String allowed(@Nullable String host) {
        return host == null || (confined && !ThisHost.isLoopback(host)) ? null : host;
    }
}
