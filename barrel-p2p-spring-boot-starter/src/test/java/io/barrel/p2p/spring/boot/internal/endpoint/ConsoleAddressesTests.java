package io.barrel.p2p.spring.boot.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleAddressesTests {

    private static final NodeId NODE = NodeId.of("orders@b");

    private final ConsoleAddresses consoles = new ConsoleAddresses("p2p");

    @ParameterizedTest
    @CsvSource({
        "http://:8080/actuator/p2p, http://10.0.0.2:8080/actuator/p2p",
        "https://ops.example/orders/p2p, https://ops.example/orders/p2p",
        "http://[2001:db8::7]:81/p2p, http://[2001:db8::7]:81/p2p"
    })
    void metadataGivesTheConsoleAddress(String advertised, String address) {
        assertThat(of(MemberStatus.ALIVE, "10.0.0.2", advertised, null)).isEqualTo(address);
    }

    @Test
    void hostOfTheNodeMayBeAnIpv6Address() {
        assertThat(of(MemberStatus.ALIVE, "2001:db8::2", "http://:8080/p2p", null))
                .isEqualTo("http://[2001:db8::2]:8080/p2p");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "javascript:alert(1)",
                "//elsewhere.example/",
                "http://user:secret@host/",
                "http://host/\"><script>",
                "ftp://host/",
                "/actuator/p2p"
            })
    void anythingButAPlainAddressIsIgnored(String advertised) {
        assertThat(of(MemberStatus.ALIVE, "10.0.0.2", advertised, null)).isNull();
    }

    @Test
    void memberThatIsGoneOrAdvertisesNothingHasNone() {
        assertThat(of(MemberStatus.DEAD, "10.0.0.2", "http://:8080/p2p", null)).isNull();
        assertThat(of(MemberStatus.LEFT, "10.0.0.2", "http://:8080/p2p", null)).isNull();
        assertThat(of(MemberStatus.ALIVE, "10.0.0.2", null, null)).isNull();
        assertThat(of(MemberStatus.ALIVE, "10.0.0.2", null, Map.of("host", "b", "port", "80")))
                .isNull();
    }

    @Test
    void webEndpointThatIsAnnouncedToSpringCloudReportsIt() {
        Map<String, String> web = Map.of(
                "host",
                "orders-2",
                "port",
                "8080",
                "scheme",
                "https",
                "management.port",
                "8081",
                "management.context-path",
                "/ops/actuator");
        ServiceRegistry registry = mock(ServiceRegistry.class);
        given(registry.services()).willReturn(Set.of("prices", "web:orders"));
        given(registry.lookup("web:orders"))
                .willReturn(List.of(new ServiceInstance("web:orders", NODE, web, Instant.EPOCH)));

        assertThat(of(
                        MemberStatus.SUSPECT,
                        "10.0.0.2",
                        null,
                        ConsoleAddresses.webEndpoints(registry).get(NODE)))
                .isEqualTo("https://orders-2:8081/ops/actuator/p2p");
    }

    private @Nullable String of(
            MemberStatus status, String host, @Nullable String advertised, @Nullable Map<String, String> web) {
        Map<String, String> metadata = advertised == null ? Map.of() : Map.of(ConsoleAddresses.KEY, advertised);
        return consoles.of(
                new Member(NODE, 1, status, new PeerAddress(host, 9100), metadata, Instant.EPOCH, null, null, null),
                web);
    }
}
