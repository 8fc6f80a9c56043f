package io.barrel.p2p.test;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.P2pEvent;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.AuthStatus;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes of a cluster under virtual time are given another cookie, one after the other. */
@Tag("long")
class CookieChangeSimTests {

    private static final int NODES = 7;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration BETWEEN_RESTARTS = Duration.ofSeconds(1);
    private static final Cookie FORMER = Cookie.of("former");
    private static final Cookie PRESENT = Cookie.of("present");

    @TempDir
    private Path base;

    private final Map<String, MemoryHost> hosts = new TreeMap<>();
    private final Map<String, BarrelP2p> running = new TreeMap<>();
    private final List<P2pEvent> events = new ArrayList<>();

    @AfterEach
    void stop() {
        running.values().forEach(BarrelP2p::close);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void clusterStaysConnectedAndNoRefusalIsReported(long seed) {
        MemoryNetwork network = new MemoryNetwork(seed);
        for (int i = 0; i < NODES; i++) {
            hosts.put("n" + i, network.host(new PeerAddress("10.0.0." + (i + 1), 9100)));
        }
        hosts.keySet().forEach(name -> start(name, FORMER));
        awaitWhole(network);

        for (String name : hosts.keySet()) {
            restart(name, PRESENT, FORMER);
            awaitWhole(network);
        }
        for (String name : hosts.keySet()) {
            restart(name, PRESENT);
            awaitWhole(network);
        }
        network.time().advance(TIMEOUT);

        assertThat(events)
                .noneMatch(AuthenticationFailed.class::isInstance)
                .noneMatch(MemberSuspected.class::isInstance)
                .noneMatch(event -> event instanceof MemberDown down && !down.left());
        assertThat(running.values()).allSatisfy(node -> {
            AuthStatus status = node.authentication().orElseThrow();
            assertThat(status.failures()).isEmpty();
            assertThat(status.incoming().ok()).isPositive();
        });
    }

    private void restart(String name, Cookie cookie, Cookie... previous) {
        requireNonNull(running.remove(name)).close();
        requireNonNull(hosts.get(name)).revive();
        start(name, cookie, previous);
    }

    private void start(String name, Cookie cookie, Cookie... previous) {
        MemoryHost host = requireNonNull(hosts.get(name));
        BarrelP2p node = BarrelP2p.create(
                BarrelP2pConfig.builder()
                        .nodeName(NodeId.of(name + "@test"))
                        .dataDir(base.resolve(name))
                        .bindAddress(host.address().host())
                        .listenPort(host.address().port())
                        .advertiseHost(host.address().host())
                        .contactNodes(hosts.values().stream()
                                .filter(other -> other != host)
                                .map(MemoryHost::toString)
                                .toList())
                        .auth(AuthConfig.builder()
                                .cookie(cookie)
                                .previousCookies(List.of(previous))
                                .build())
                        .build(),
                host);
        node.subscribe(events::add);
        node.start();
        running.put(name, node);
    }

    private void awaitWhole(MemoryNetwork network) {
        assertThat(network.time()
                        .advanceUntil(
                                () -> running.values().stream()
                                        .allMatch(node -> node.roster().count(MemberStatus.ALIVE) == NODES
                                                && !node.membership()
                                                        .views()
                                                        .active()
                                                        .isEmpty()),
                                TIMEOUT))
                .as("%s", running)
                .isTrue();
        network.time().advance(BETWEEN_RESTARTS);
    }
}
