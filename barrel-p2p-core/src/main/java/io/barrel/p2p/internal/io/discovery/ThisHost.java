package io.barrel.p2p.internal.io.discovery;

import io.barrel.p2p.internal.base.Sha256;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Tells this host from others. A host name is resolved, which may block; one that is unknown is not of this host. */
public final class ThisHost {

    private ThisHost() {}

    /** Whether a host has only loopback addresses. */
    public static boolean isLoopback(String host) {
        List<InetAddress> addresses = addresses(host);
        return !addresses.isEmpty() && addresses.stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /** Whether a host has a loopback address, or that of an interface of this host. */
    public static boolean has(String host) {
        return addresses(host).stream().anyMatch(ThisHost::isLocal);
    }

    /** Whether a process of this host may have bound that UDP port. */
    public static boolean listensAt(PeerAddress address) {
        try {
            new DatagramSocket(new InetSocketAddress(address.host(), address.port())).close();
            return false;
        } catch (SocketException taken) {
            return true;
        }
    }

    /**
     * A digest that is equal for processes that share their loopback interface, whatever network the host is in. Only
     * Linux has it.
     */
    static Optional<String> id() {
        try {
            String id = Files.readString(Path.of("/proc/sys/kernel/hostname"))
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/net"));
            return Optional.of(HexFormat.of().formatHex(Sha256.of(id.getBytes(StandardCharsets.UTF_8)), 0, 8));
        } catch (IOException notLinux) {
            return Optional.empty();
        }
    }

    /** The addresses of a host; none if it is unknown. */
    public static List<InetAddress> addresses(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException unknown) {
            // Only what is certain refuses a start.
            return true;
        }
    }
}
