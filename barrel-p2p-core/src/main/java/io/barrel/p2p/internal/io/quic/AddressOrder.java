package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.memory.LruMap;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The order in which the addresses of a host are tried (RFC 8305, section 4): IPv4 and IPv6 in turn, beginning with the
 * address that answered last. Confined to the loop.
 */
final class AddressOrder {

    /** Addresses of a host that one dial tries; the next dial begins with those after them. */
    static final int MAX_ADDRESSES = 10;

    private static final int MAX_HOSTS = 1_024;

    private final Map<String, InetAddress> preferred = new LruMap<>(MAX_HOSTS);

    /** The addresses to try, at most {@link #MAX_ADDRESSES}. */
    List<InetAddress> of(String host, List<InetAddress> found) {
        if (found.size() == 1) {
            return found;
        }
        List<InetAddress> order = interleave(found);
        Collections.rotate(order, -Math.max(0, order.indexOf(preferred.get(host))));
        if (order.size() <= MAX_ADDRESSES) {
            return order;
        }
        prefer(host, order.get(MAX_ADDRESSES));
        return List.copyOf(order.subList(0, MAX_ADDRESSES));
    }

    /** The next dial of that host begins with that address, if it still has it. */
    void prefer(String host, InetAddress address) {
        preferred.put(host, address);
    }

    private static List<InetAddress> interleave(List<InetAddress> found) {
        Class<?> family = found.get(0).getClass();
        List<InetAddress> same = found.stream().filter(family::isInstance).toList();
        List<InetAddress> other =
                found.stream().filter(address -> !family.isInstance(address)).toList();
        List<InetAddress> order = new ArrayList<>();
        for (int i = 0; i < found.size(); i++) {
            if (i < same.size()) {
                order.add(same.get(i));
            }
            if (i < other.size()) {
                order.add(other.get(i));
            }
        }
        return order;
    }
}
