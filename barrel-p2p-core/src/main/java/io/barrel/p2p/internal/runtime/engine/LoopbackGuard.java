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
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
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

    /** Whether a public cookie is all that a peer needs. */
    public static boolean isOpen(AuthConfig auth) {
        return auth.cookie().isPublic() && !requiresAPin(auth);
    }

    /** Whether no cookie is enough to join. */
    public static boolean requiresAPin(AuthConfig auth) {
        return auth.enabled()
                && auth.trustMode() == TrustMode.STRICT
                && auth.cookieOnlyNodes().isEmpty();
    }

    /** Whether a setting that reaches beyond this host must fail the start. */
    public static boolean refusesOtherHosts(BarrelP2pConfig config) {
        return isOpen(config.auth()) && !config.parts().contains(SpringTestNode.INSTANCE);
    }

    /** The failure of a start with a setting that reaches beyond this host, as a clause describes it. */
    public static NodeStartException refusal(String setting) {
        return new NodeStartException(
                NodeStartException.Kind.UNSAFE_CONFIGURATION,
                "barrel.p2p.cookie is empty, missing or public, which works only on loopback, but "
                        + LogSafeText.of(setting) + ".",
                "To form a cluster with other hosts, " + SET_A_COOKIE + System.lineSeparator()
                        + "If such a cluster runs already, also set barrel.p2p.previous-cookies to its cookie, by default"
                        + " barrel_p2p, until all its nodes have the secret. To run on this host alone, remove that setting.",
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
            backends.forEach(LoopbackGuard::check);
        }
        log.atInfo().log(
                "This node has no secret, so it listens on loopback only. To open it to other hosts, " + SET_A_COOKIE);
    }

    private static void requireLoopback(String property, @Nullable String host) {
        if (host != null && !ThisHost.isLoopback(host)) {
            throw refusal(property + " is " + host);
        }
    }

    private static void check(DiscoveryBackend backend) {
        if (!(backend instanceof StaticDiscovery
                || backend instanceof DnsDiscovery
                || backend instanceof FileDiscovery
                || backend instanceof NodeRegistry)) {
            throw refusal("the discovery backend '" + backend.name() + "' may find other hosts");
        }
        for (ContactSpec seed : seedNodes(backend)) {
            if (!ThisHost.isLoopback(hostOf(seed))) {
                throw refusal("the seed node " + seed + " is not on loopback");
            }
        }
    }

    private static List<? extends ContactSpec> seedNodes(DiscoveryBackend backend) {
        try {
            if (backend instanceof StaticDiscovery list) {
                return list.specs();
            }
            return backend instanceof DnsDiscovery dns ? dns.names() : List.of();
        } catch (IOException e) {
            log.atDebug().setCause(e).log("The topology file is not checked, and discovery will report it");
            return List.of();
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

    /** Fails if a node of another host uses the same discovery directory or table. */
    void checkPeers(Peer self) {
        if (confined && refusesOtherHosts(config)) {
            OtherHosts others = new OtherHosts(config, self);
            backends.forEach(backend -> others.in(backend).ifPresent(node -> {
                throw refusal(node);
            }));
        }
    }

    /** The address to bind. */
    String bindAddress() {
        String bind = allowed(config.bindAddress());
        if (bind != null) {
            return bind;
        }
        return confined ? Objects.requireNonNullElseGet(advertiseHost(), this::loopback) : "0.0.0.0";
    }

    /** Where the seed nodes are expected, since this node may be one: also at ::1, or at Debian's 127.0.1.1. */
    private String loopback() {
        List<String> expected = backends.stream()
                .flatMap(backend -> seedNodes(backend).stream())
                .flatMap(seed -> ThisHost.addresses(hostOf(seed)).stream())
                .filter(InetAddress::isLoopbackAddress)
                .map(InetAddress::getHostAddress)
                .toList();
        return (expected.isEmpty() || expected.contains(LOOPBACK)) ? LOOPBACK : expected.get(0);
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
