package io.barrel.p2p.internal.io.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.address.HostInterface.Kind;
import io.barrel.p2p.internal.io.address.HostInterface.Lifetime;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A host whose network changes while its node runs. */
class AddressSelectorTests {

    private final List<HostInterface> cards = new ArrayList<>();
    private final List<DefaultRoute> routes = new ArrayList<>();
    private final AddressSelector choice = new AddressSelector();
    private String advertised = "127.0.0.1";

    /** One scan, as the node runs one every few seconds. */
    private String scan() {
        choice.check(advertised, LocalAddresses.of(cards, routes)).ifPresent(host -> advertised = host);
        return advertised;
    }

    private void card(String name, Kind kind, String address) throws UnknownHostException {
        cards.removeIf(card -> card.name().equals(name));
        HostInterface.Address only = new HostInterface.Address(InetAddress.getByName(address), 24, Lifetime.STABLE);
        cards.add(new HostInterface(name, cards.size() + 2, kind, List.of(only)));
    }

    private void wired() throws UnknownHostException {
        card("eth0", Kind.CARD, "192.168.1.7");
        routes.add(new DefaultRoute("eth0", false, 100, null));
        assertThat(scan()).isEqualTo("192.168.1.7");
    }

    @Test
    void networkThatComesUpAfterTheStartIsTakenAtOnce() throws UnknownHostException {
        assertThat(scan()).isEqualTo("127.0.0.1");
        wired();
    }

    @Test
    void dockerIsUpBeforeTheNetwork() throws UnknownHostException {
        card("docker0", Kind.INNER, "172.17.0.1");
        assertThat(scan()).isEqualTo("172.17.0.1");

        card("eth0", Kind.CARD, "192.168.1.7");
        assertThat(scan()).isEqualTo("172.17.0.1");
        assertThat(choice.hasCandidate()).isTrue();
        assertThat(scan()).isEqualTo("192.168.1.7");
        assertThat(choice.hasCandidate()).isFalse();
    }

    @Test
    void otherLeaseIsTakenWhenItWasSeenTwice() throws UnknownHostException {
        wired();
        card("eth0", Kind.CARD, "192.168.1.8");

        assertThat(scan()).isEqualTo("192.168.1.7");
        assertThat(scan()).isEqualTo("192.168.1.8");
    }

    @Test
    void networkThatIsDownLeavesTheAddressAsItWas() throws UnknownHostException {
        wired();
        card("docker0", Kind.INNER, "172.17.0.1");
        cards.removeIf(card -> card.name().equals("eth0"));

        assertThat(List.of(scan(), scan(), scan())).containsOnly("192.168.1.7");
        cards.clear();
        assertThat(List.of(scan(), scan(), scan())).containsOnly("192.168.1.7");
    }

    @Test
    void shortInterruptionIsNoChange() throws UnknownHostException {
        wired();
        card("tun0", Kind.TUNNEL, "10.8.0.6");
        List<HostInterface> all = List.copyOf(cards);

        cards.removeIf(card -> card.name().equals("eth0"));
        scan();
        cards.clear();
        cards.addAll(all);
        scan();
        cards.removeIf(card -> card.name().equals("eth0"));

        assertThat(scan()).isEqualTo("192.168.1.7");
    }

    @Test
    void addressThatIsNoBetterChangesNothing() throws UnknownHostException {
        wired();
        cards.add(0, new HostInterface("eth1", 1, Kind.CARD, cards.get(0).addresses()));
        card("eth1", Kind.CARD, "10.0.0.7");
        routes.add(new DefaultRoute("eth1", false, 100, null));

        assertThat(List.of(scan(), scan(), scan())).containsOnly("192.168.1.7");
    }

    @Test
    void addressThatPeersSeeStaysForAsLongAsTheHostHasIt() throws UnknownHostException {
        wired();
        card("eth1", Kind.CARD, "10.0.0.7");
        advertised = "10.0.0.7";
        choice.onObserved(advertised);
        assertThat(List.of(scan(), scan(), scan())).containsOnly("10.0.0.7");

        cards.removeIf(card -> card.name().equals("eth1"));
        scan();
        assertThat(scan()).isEqualTo("192.168.1.7");
    }
}
