package io.barrel.p2p.internal.io.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.address.HostInterface.Kind;
import io.barrel.p2p.internal.io.address.HostInterface.Lifetime;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalAddressesTests {

    private final List<HostInterface> cards = new ArrayList<>();
    private final List<DefaultRoute> routes = new ArrayList<>();

    @Test
    void configuredHostWins() {
        card("eth0", Kind.CARD, "10.0.0.7");

        assertThat(addresses().advertiseHost("p2p.example", "10.0.0.8")).isEqualTo("p2p.example");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.8", "127.0.0.1", "::1", "fe80::1%eth0", "host.invalid"})
    void particularBindAddressIsAdvertised(String bindAddress) {
        card("eth0", Kind.CARD, "10.0.0.7");

        assertThat(addresses().advertiseHost(null, bindAddress)).isEqualTo(bindAddress);
    }

    @Test
    void nameOfTheInterfaceIsNotPartOfAnAddress() {
        assertThat(addresses().advertiseHost(null, "fd00::7%eth0")).isEqualTo("fd00::7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::"})
    void addressOfTheDefaultRouteIsAdvertised(String wildcard) {
        card("docker0", Kind.INNER, "172.17.0.1");
        card("eth0", Kind.CARD, "10.0.0.7");
        card("eth1", Kind.CARD, "203.0.113.5");
        route("eth1", 100);

        assertThat(addresses().advertiseHost(null, wildcard)).isEqualTo("203.0.113.5");
    }

    @Test
    void ofTwoDefaultRoutesTheOneInUseCounts() {
        card("wlan0", Kind.CARD, "192.168.1.7");
        card("eth0", Kind.CARD, "192.168.1.8");
        route("wlan0", 600);
        route("eth0", 100);

        assertThat(best()).isEqualTo("192.168.1.8");
    }

    @Test
    void defaultRouteOfAVpnIsNotAdvertised() {
        card("eth0", Kind.CARD, "192.168.1.7");
        card("tun0", Kind.TUNNEL, "10.8.0.6");
        route("tun0", 50);
        assertThat(best()).isEqualTo("192.168.1.7");

        route("eth0", 100);
        assertThat(best()).isEqualTo("192.168.1.7");
    }

    @Test
    void hostThatHasNothingButATunnelAdvertisesThat() {
        card("docker0", Kind.INNER, "172.17.0.1");
        card("venet0", Kind.TUNNEL, "203.0.113.5");
        route("venet0", 0);

        assertThat(best()).isEqualTo("203.0.113.5");
    }

    @Test
    void bridgeWithTheDefaultRouteIsTheNetworkOfTheHost() {
        card("docker0", Kind.INNER, "172.17.0.1");
        card("br0", Kind.BRIDGE, "192.168.1.7");
        card("eth1", Kind.CARD, "10.0.0.7");
        route("br0", 425);

        assertThat(best()).isEqualTo("192.168.1.7");
    }

    @Test
    void withoutDefaultRouteInterfacesComeBeforeWhatIsNone() {
        card("docker0", Kind.INNER, "172.17.0.1");
        card("wg0", Kind.TUNNEL, "10.9.0.1");
        card("br0", Kind.BRIDGE, "192.168.1.7");
        card("eth1", Kind.CARD, "198.51.100.1");
        card("eth2", Kind.CARD, "10.0.0.7");

        assertThat(best()).isEqualTo("198.51.100.1");
        cards.remove(3);
        cards.remove(3);
        assertThat(best()).isEqualTo("192.168.1.7");
        cards.remove(2);
        assertThat(best()).isEqualTo("10.9.0.1");
        cards.remove(1);
        assertThat(best()).isEqualTo("172.17.0.1");
    }

    @Test
    void firstAddressOfAInterfaceIsAdvertised() {
        card("eth0", Kind.CARD, "10.77.0.2", "10.77.0.1", "10.77.0.3");

        assertThat(best()).isEqualTo("10.77.0.2");
    }

    @Test
    void addressInTheNetworkOfTheGatewayComesFirst() throws UnknownHostException {
        card("eth0", Kind.CARD, "10.19.0.5", "203.0.113.5");
        routes.add(new DefaultRoute("eth0", false, 0, InetAddress.getByName("203.0.113.1")));

        assertThat(best()).isEqualTo("203.0.113.5");
    }

    @Test
    void hostWithIpv6OnlyAdvertisesItsAddressWithoutTheInterface() {
        card("eth0", Kind.CARD, "fe80::1%1", "fd00:5::1%1");

        assertThat(best()).isEqualTo("fd00:5:0:0:0:0:0:1");
    }

    @Test
    void ipv4ComesFirstWhereBothFamiliesLeadAsFar() {
        card("eth0", Kind.CARD, "2001:db8::1", "192.168.1.7");
        assertThat(best()).isEqualTo("192.168.1.7");

        routes.add(new DefaultRoute("eth0", true, 1024, null));
        assertThat(best()).isEqualTo("2001:db8:0:0:0:0:0:1");

        route("eth0", 100);
        assertThat(best()).isEqualTo("192.168.1.7");
    }

    @Test
    void stableIpv6AddressIsPreferredAndATemporaryOneIsBetterThanNone() {
        String temporary = "20010db8000000000000000000000002 02 40 00 01     eth0";
        String deprecated = "20010db8000000000000000000000001 02 40 00 21     eth0";
        String stable = "20010db8000000000000000000000003 02 40 00 00     eth0";
        Map<String, Lifetime> lifetimes = HostInterface.lifetime(List.of(temporary, deprecated, stable, "nonsense"));
        List<HostInterface.Address> addresses = lifetimes.entrySet().stream()
                .map(entry -> new HostInterface.Address(
                        inet("2001:db8::" + entry.getKey().charAt(31)), 64, entry.getValue()))
                .toList();
        cards.add(new HostInterface("eth0", 2, Kind.CARD, addresses));
        assertThat(best()).isEqualTo("2001:db8:0:0:0:0:0:3");

        cards.set(0, new HostInterface("eth0", 2, Kind.CARD, without(addresses, Lifetime.STABLE)));
        assertThat(best()).isEqualTo("2001:db8:0:0:0:0:0:2");

        cards.set(
                0,
                new HostInterface(
                        "eth0",
                        2,
                        Kind.CARD,
                        List.of(addresses.stream()
                                .filter(address -> address.lifetime() == Lifetime.DEPRECATED)
                                .findFirst()
                                .orElseThrow())));
        assertThat(best()).isEqualTo("2001:db8:0:0:0:0:0:1");
    }

    @Test
    void hostWithoutANetworkAdvertisesLoopback() {
        assertThat(best()).isEqualTo("127.0.0.1");
        card("eth0", Kind.CARD, "127.0.0.2", "::1", "fe80::1", "224.0.0.1");
        assertThat(best()).isEqualTo("127.0.0.1");
    }

    @Test
    void hostsOnACableWithoutAnyConfigurationReachEachOther() {
        card("docker0", Kind.INNER, "172.17.0.1");
        card("eth0", Kind.CARD, "169.254.7.7");

        assertThat(best()).isEqualTo("169.254.7.7");
    }

    @Test
    void thisHostHasAnAddressToAdvertise() throws UnknownHostException {
        String host = LocalAddresses.ofThisHost().advertiseHost(null, "0.0.0.0");

        assertThat(InetAddress.getByName(host).isAnyLocalAddress()).isFalse();
    }

    @Test
    void hostNameOfTheEnvironmentWins() {
        assertThat(LocalAddresses.hostname(Map.of("HOSTNAME", " pod-1 "))).isEqualTo("pod-1");
        assertThat(LocalAddresses.hostname(Map.of("HOSTNAME", " "))).isNotBlank();
        assertThat(LocalAddresses.hostname(Map.of())).isNotBlank();
    }

    private static List<HostInterface.Address> without(List<HostInterface.Address> addresses, Lifetime lifetimes) {
        return addresses.stream()
                .filter(address -> address.lifetime() != lifetimes)
                .toList();
    }

    private String best() {
        return addresses().advertiseHost(null, "0.0.0.0");
    }

    private LocalAddresses addresses() {
        return LocalAddresses.of(cards, routes);
    }

    private void card(String name, Kind kind, String... literals) {
        List<HostInterface.Address> addresses = Arrays.stream(literals)
                .map(literal -> new HostInterface.Address(inet(literal), 24, Lifetime.STABLE))
                .toList();
        cards.add(new HostInterface(name, cards.size() + 2, kind, addresses));
    }

    private void route(String card, long metric) {
        routes.add(new DefaultRoute(card, false, metric, null));
    }

    private static InetAddress inet(String literal) {
        try {
            return InetAddress.getByName(literal);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(literal, e);
        }
    }
}
