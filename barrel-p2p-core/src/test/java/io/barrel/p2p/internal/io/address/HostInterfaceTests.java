package io.barrel.p2p.internal.io.address;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.io.address.HostInterface.Kind;
import io.barrel.p2p.internal.io.address.HostInterface.Lifetime;
import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostInterfaceTests {

    @ParameterizedTest
    @ValueSource(
            strings = {"eth0", "ens3", "enp0s31f6", "wlan0", "wlp2s0", "bond0", "eth0.100", "en0", "venet0", "host0"})
    void interfaceLeadsToOtherHosts(String name) {
        assertThat(HostInterface.kind(name, name, false, false)).isEqualTo(Kind.CARD);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker0",
                "br-1f2e3d4c5b6a",
                "veth1a2b3c",
                "virbr0",
                "podman1",
                "cni-podman0",
                "cni0",
                "lxcbr0",
                "lxdbr0",
                "vmnet8"
            })
    void containerBridgesAreHostLocal(String name) {
        assertThat(HostInterface.kind(name, name, false, true)).isEqualTo(Kind.INNER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tun0", "tap0", "wg0", "ppp0", "tailscale0", "ztabcdef12", "utun3"})
    void vpnsHaveTunnels(String name) {
        assertThat(HostInterface.kind(name, name, false, false)).isEqualTo(Kind.TUNNEL);
    }

    @Test
    void pointToPointInterfaceIsATunnelWhateverItsName() {
        assertThat(HostInterface.kind("office", "office", true, false)).isEqualTo(Kind.TUNNEL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"br0", "vmbr0", "lan"})
    void otherBridgeMayBeTheNetworkOfTheHost(String name) {
        assertThat(HostInterface.kind(name, name, false, true)).isEqualTo(Kind.BRIDGE);
    }

    @ParameterizedTest
    @CsvSource({
        "Intel(R) Ethernet Connection I219-LM, CARD",
        "VirtualBox Host-Only Ethernet Adapter, INNER",
        "Hyper-V Virtual Ethernet Adapter, INNER",
        "TAP-Windows Adapter V9, TUNNEL",
        "WireGuard Tunnel, TUNNEL"
    })
    void onWindowsTheDescriptionDecides(String description, Kind kind) {
        assertThat(HostInterface.kind("eth3", description, false, false)).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.1.7, 24, 192.168.1.1, true",
        "192.168.1.7, 24, 192.168.2.1, false",
        "10.0.0.5, 20, 10.0.15.1, true",
        "10.0.0.5, 32, 10.0.0.1, false",
        "10.0.0.5, 0, 10.0.0.1, false",
        "fd00::1, 64, fd00::2, true",
        "fd00::1, 64, 10.0.0.1, false"
    })
    void hostsOfOneNetworkAreNear(String address, int prefix, String host, boolean near) throws UnknownHostException {
        HostInterface.Address interfaceAddress =
                new HostInterface.Address(InetAddress.getByName(address), prefix, Lifetime.STABLE);

        assertThat(interfaceAddress.isInSubnet(InetAddress.getByName(host))).isEqualTo(near);
    }
}
