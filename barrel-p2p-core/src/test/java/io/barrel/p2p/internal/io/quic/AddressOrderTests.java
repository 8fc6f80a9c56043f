package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AddressOrderTests {

    private final AddressOrder order = new AddressOrder();

    private static List<InetAddress> addresses(String... literals) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String literal : literals) {
            addresses.add(InetAddress.getByName(literal));
        }
        return addresses;
    }

    @Test
    void familiesAlternate() throws UnknownHostException {
        assertThat(order.of("host", addresses("10.0.0.1", "10.0.0.2", "10.0.0.3", "fd00::1")))
                .isEqualTo(addresses("10.0.0.1", "fd00::1", "10.0.0.2", "10.0.0.3"));
        assertThat(order.of("host", addresses("fd00::1", "fd00::2", "10.0.0.1")))
                .isEqualTo(addresses("fd00::1", "10.0.0.1", "fd00::2"));
    }

    @Test
    void addressThatAnsweredComesFirstNextTime() throws UnknownHostException {
        List<InetAddress> found = addresses("10.0.0.1", "10.0.0.2", "10.0.0.3");
        order.prefer("host", found.get(1));
        assertThat(order.of("host", found)).isEqualTo(addresses("10.0.0.2", "10.0.0.3", "10.0.0.1"));
        assertThat(order.of("other", found)).isEqualTo(found);
        assertThat(order.of("host", addresses("10.0.0.8", "10.0.0.9"))).isEqualTo(addresses("10.0.0.8", "10.0.0.9"));
    }

    @Test
    void everyAddressOfALargeHostIsEventuallyTried() throws UnknownHostException {
        List<InetAddress> found = new ArrayList<>();
        for (int i = 1; i <= 25; i++) {
            found.add(InetAddress.getByName("10.0.0." + i));
        }
        Set<InetAddress> tried = new HashSet<>();
        for (int dial = 0; dial < 3; dial++) {
            assertThat(order.of("host", found))
                    .hasSize(AddressOrder.MAX_ADDRESSES)
                    .allSatisfy(tried::add);
        }
        assertThat(tried).hasSize(25);
    }
}
