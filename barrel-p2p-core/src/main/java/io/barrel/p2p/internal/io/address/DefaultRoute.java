package io.barrel.p2p.internal.io.address;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A default route: the path of packets to other networks.
 *
 * <p>Read from the kernel's files, not found by connecting a UDP socket to a foreign address, which firewalls notice.
 *
 * @param interfaceName the name of the network interface they leave by
 * @param ipv6 whether it is for IPv6
 * @param metric the route with the lowest one is used
 * @param gateway the router that passes them on; null if there is none
 */
record DefaultRoute(
        String interfaceName,
        boolean ipv6,
        long metric,
        @Nullable InetAddress gateway) {

    /** Interface, destination, gateway, flags, references, uses, metric, mask. */
    private static final Pattern IPV4 = Pattern.compile(
            "(\\S+)\\s+0{8}\\s+([0-9A-F]{8})\\s+([0-9A-F]{4,8})\\s+\\d+\\s+\\d+\\s+(\\d{1,10})\\s+0{8}\\s.*");

    /** Destination and length, source and length, gateway, metric, references, uses, flags, interface. */
    private static final Pattern IPV6 = Pattern.compile("0{32} 00 [0-9a-f]{32} [0-9a-f]{2} ([0-9a-f]{32}) ([0-9a-f]{8})"
            + " [0-9a-f]{8} [0-9a-f]{8} ([0-9a-f]{8})\\s+(\\S+)\\s*");

    private static final int UP = 0x1;
    private static final int REJECT = 0x200;

    /** The default routes of this host, as the Linux kernel lists them; none on other systems. */
    static List<DefaultRoute> ofThisHost() {
        return parse(KernelFiles.lines("/proc/net/route"), KernelFiles.lines("/proc/net/ipv6_route"));
    }

    /** Parses the kernel's lists of both families. */
    static List<DefaultRoute> parse(List<String> ipv4, List<String> ipv6) {
        List<DefaultRoute> routes = new ArrayList<>();
        for (String line : ipv4) {
            Matcher route = IPV4.matcher(line);
            if (route.matches() && isUsable(route.group(3))) {
                // The address as the kernel has it in memory, read as a number.
                byte[] gateway = ByteBuffer.allocate(4)
                        .order(ByteOrder.nativeOrder())
                        .putInt(Integer.parseUnsignedInt(route.group(2), 16))
                        .array();
                routes.add(new DefaultRoute(route.group(1), false, Long.parseLong(route.group(4)), address(gateway)));
            }
        }
        for (String line : ipv6) {
            Matcher route = IPV6.matcher(line);
            if (route.matches() && isUsable(route.group(3))) {
                byte[] gateway = HexFormat.of().parseHex(route.group(1));
                routes.add(
                        new DefaultRoute(route.group(4), true, Long.parseLong(route.group(2), 16), address(gateway)));
            }
        }
        return routes;
    }

    private static boolean isUsable(String flags) {
        return (Long.parseLong(flags, 16) & (UP | REJECT)) == UP;
    }

    private static @Nullable InetAddress address(byte[] bytes) {
        try {
            InetAddress address = InetAddress.getByAddress(bytes);
            return address.isAnyLocalAddress() ? null : address;
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not the length of an address: " + bytes.length, e);
        }
    }
}
