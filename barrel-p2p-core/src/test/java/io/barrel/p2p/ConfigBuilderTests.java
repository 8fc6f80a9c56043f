package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.engine.ChannelGcConfig;
import io.barrel.p2p.gossip.GossipConfig;
import io.barrel.p2p.membership.HyParViewConfig;
import io.barrel.p2p.membership.HyParViewConfig.Optimize;
import io.barrel.p2p.messaging.MessagingConfig;
import io.barrel.p2p.relay.RelayConfig;
import io.barrel.p2p.replica.PartConfig;
import io.barrel.p2p.replica.ReplicaConfig;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.KeySuccession;
import io.barrel.p2p.security.TlsConfig;
import io.barrel.p2p.security.TrustMode;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.transport.LinkConfig;
import io.barrel.p2p.wire.NodeId;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The builders of configuration records, each tried with values that differ from the defaults in every component. */
class ConfigBuilderTests {

    private static final Duration TIME = Duration.ofMillis(1_234);

    static Stream<Record> others() {
        return Stream.of(
                new ChannelGcConfig(TIME, TIME),
                new GossipConfig(2_000, TIME.dividedBy(2), TIME, TIME, 5, TIME, 3_000, 6, 4_000, 7),
                new HyParViewConfig(6, 31, 7, 4, 9, TIME, 6, TIME.dividedBy(2), TIME, TIME, TIME, TIME, Optimize.RTT),
                new MessagingConfig(TIME, 2 << 20, 6, 7),
                new RelayConfig(5, TIME, 6),
                new ReplicaConfig(TIME, TIME, Duration.ofHours(2)),
                new RosterConfig(TIME, TIME, TIME, Duration.ofHours(2)),
                new TlsConfig(Duration.ofDays(2), null),
                new LinkConfig(TIME, TIME, TIME),
                new AuthConfig(
                        false,
                        TrustMode.STRICT,
                        TIME,
                        TIME,
                        List.of("*@old"),
                        5,
                        List.of("ab".repeat(32)),
                        Cookie.of("a secret of the test"),
                        KeySuccession.REJECT,
                        List.of(Cookie.of("its predecessor"))));
    }

    @ParameterizedTest
    @MethodSource("others")
    void eachMethodSetsItsComponent(Record other) throws ReflectiveOperationException {
        Object builder = other.getClass().getMethod("builder").invoke(null);
        for (RecordComponent component : other.getClass().getRecordComponents()) {
            builder.getClass()
                    .getMethod(component.getName(), component.getType())
                    .invoke(builder, component.getAccessor().invoke(other));
        }

        assertThat(builder.getClass().getMethod("build").invoke(builder)).isEqualTo(other);
    }

    @ParameterizedTest
    @MethodSource("others")
    void startsFromTheDefaults(Record other) throws ReflectiveOperationException {
        Object builder = other.getClass().getMethod("builder").invoke(null);

        assertThat(builder.getClass().getMethod("build").invoke(builder))
                .isEqualTo(other.getClass().getField("DEFAULT").get(null));
    }

    /** Options of a part that the configuration does not know. */
    private record Tide(int metres) implements PartConfig {}

    @Test
    void replicatedStateHasTheOptionsThatWereGivenLast() {
        BarrelP2pConfig config =
                BarrelP2pConfig.builder().with(new Tide(1)).with(new Tide(2)).build();

        assertThat(config.parts()).containsExactly(new Tide(2));
    }

    @Test
    void nodesAreDialledOverTheRelayThatWasGivenLast() {
        DatagramRelay first = (node, address) -> Optional.empty();
        DatagramRelay second = (node, address) -> Optional.of(address);

        assertThat(BarrelP2pConfig.builder().with(first).with(second).build().parts())
                .containsExactly(second);
    }

    @Test
    void wholeConfigurationIsCopiedIntoABuilder() throws ReflectiveOperationException {
        BarrelP2pConfig other = new BarrelP2pConfig(
                NodeId.of("a@test"),
                "orders",
                "cluster",
                "127.0.0.1",
                1,
                "a.test",
                2,
                Path.of("data-1"),
                Path.of("keys-1"),
                Path.of("certificate-1"),
                new TlsConfig(Duration.ofDays(2), null),
                List.of("b@test:1"),
                List.of(new FileDiscovery(Path.of("discovery-1"))),
                HyParViewConfig.builder().activeSize(6).build(),
                GossipConfig.builder().maxBroadcast(2_000).build(),
                ReplicaConfig.builder().maxClockSkew(TIME).build(),
                new RosterConfig(TIME, TIME, TIME, Duration.ofHours(2)),
                new MessagingConfig(TIME, 2 << 20, 6, 7),
                new ChannelGcConfig(TIME, TIME),
                new RelayConfig(5, TIME, 6),
                Thread::new,
                AuthConfig.builder().trustMode(TrustMode.STRICT).build(),
                List.of(candidate -> true),
                Map.of("region", "eu"),
                new LinkConfig(TIME, TIME, TIME),
                3,
                4,
                5,
                List.of(new Tide(6)));
        BarrelP2pConfig defaults = BarrelP2pConfig.builder().build();
        for (RecordComponent component : BarrelP2pConfig.class.getRecordComponents()) {
            assertThat(component.getAccessor().invoke(other))
                    .as(component.getName())
                    .isNotEqualTo(component.getAccessor().invoke(defaults));
        }

        assertThat(other.toBuilder().build()).isEqualTo(other);
    }
}
