package io.barrel.p2p.internal.io.address;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteOrder;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefaultRouteTests {

    @Test
    void parsesIpv4Routes() throws UnknownHostException {
        String gateway = ByteOrder.nativeOrder() == ByteOrder.LITTLE_ENDIAN ? "010200C0" : "C0000201";
        List<String> lines = List.of(
                "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT   ",
                "eth0\t00000000\t" + gateway + "\t0003\t0\t0\t100\t00000000\t0\t0\t0   ",
                "tun0\t00000000\t00000000\t0001\t0\t0\t50\t00000000\t0\t0\t0   ",
                "tun0\t00000000\t00000000\t0001\t0\t0\t0\t00000080\t0\t0\t0   ",
                "eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0   ",
                "eth1\t00000000\t00000000\t0200\t0\t0\t0\t00000000\t0\t0\t0   ",
                "");

        assertThat(DefaultRoute.parse(lines, List.of()))
                .containsExactly(
                        new DefaultRoute("eth0", false, 100, InetAddress.getByName("192.0.2.1")),
                        new DefaultRoute("tun0", false, 50, null));
    }

    @Test
    void parsesIpv6Routes() throws UnknownHostException {
        String any = "0".repeat(32);
        List<String> lines = List.of(
                "fd" + "0".repeat(30) + " 40 " + any + " 00 " + any + " 00000100 00000001 00000000 00000001     eth0",
                any + " 00 " + any + " 00 fe80" + "0".repeat(27) + "1 00000400 00000002 00000000 00450003     eth0",
                any + " 00 " + any + " 00 " + any + " ffffffff 00000001 00000000 00200200       lo",
                "nonsense");

        assertThat(DefaultRoute.parse(List.of(), lines))
                .containsExactly(new DefaultRoute("eth0", true, 1024, InetAddress.getByName("fe80::1")));
    }
}
