package io.barrel.p2p.address;

import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Detects from the observations of peers that a node advertises an unreachable address. That they observe another
 * address proves nothing, because it may belong to an outbound NAT. So peers first get time to dial this node, then
 * some are asked to dial back, and only if none gets through does the address count as wrong.
 */
final class AddressDoubts {

    /** Checks between two steps. */
    static final int PATIENCE = 2;

    /** Peers that are asked to dial this node. */
    static final int MAX_ASKED = 3;

    private static final Pattern IPV4 = Pattern.compile("[0-9.]+");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F:][0-9a-fA-F:.]*:[0-9a-fA-F:.]*");

    private final Set<NodeId> asked = new HashSet<>();
    private @Nullable PeerAddress about;
    private boolean settled;
    private int looks;

    /**
     * What a peer reports over its link.
     *
     * @param peer the peer
     * @param incoming whether it dialled this node
     * @param at where it sees this node, or dialled it; null from an earlier version
     */
    record Sight(NodeId peer, boolean incoming, @Nullable PeerAddress at) {}

    /** What to do next. */
    sealed interface Step {

        /** Nothing. */
        record Wait() implements Step {}

        /** Advertise another address of this host. */
        record Move(String host) implements Step {}

        /** Ask a peer to dial this node. */
        record Ask(NodeId peer) implements Step {}

        /** Log that the address is wrong; once for each address. */
        record Warn(PeerAddress seenAt) implements Step {}
    }

    /**
     * Checks the current observations of peers.
     *
     * @param advertised the address that was advertised to them
     * @param sights one for each peer with a direct link
     * @param alone whether there is one other member at most
     * @param isOwn whether an address may be advertised instead
     */
    Step look(PeerAddress advertised, List<Sight> sights, boolean alone, Predicate<String> isOwn) {
        if (!advertised.equals(about)) {
            about = advertised;
            settled = false;
            begin();
        }
        if (!settled && sights.stream().anyMatch(sight -> sight.incoming() && isThere(sight.at(), advertised))) {
            settled = true;
        }
        List<PeerAddress> elsewhere = sights.stream()
                .map(Sight::at)
                .filter(at -> at != null && !isLoopback(at))
                .toList();
        if (settled || elsewhere.isEmpty() || elsewhere.stream().anyMatch(at -> isSame(at, advertised))) {
            begin();
            return new Step.Wait();
        }
        String host = elsewhere.get(0).host();
        boolean better = elsewhere.stream().allMatch(at -> at.host().equals(host))
                && (alone || elsewhere.size() > 1)
                && isOwn.test(host);
        // Peers see a host with both families at one address, and can reach it at either.
        if (better && isIpv6(host) == isIpv6(advertised.host())) {
            return new Step.Move(host);
        }
        if (++looks <= PATIENCE) {
            return new Step.Wait();
        }
        return ask(sights).orElseGet(() -> {
            settled = true;
            return better ? new Step.Move(host) : new Step.Warn(elsewhere.get(0));
        });
    }

    private Optional<Step> ask(List<Sight> sights) {
        Optional<NodeId> next = sights.stream()
                .filter(sight -> sight.at() != null && !asked.contains(sight.peer()))
                .map(Sight::peer)
                .findFirst();
        if (next.isEmpty() || asked.size() >= MAX_ASKED) {
            return Optional.empty();
        }
        asked.add(next.get());
        looks = 0;
        return Optional.of(new Step.Ask(next.get()));
    }

    private void begin() {
        looks = 0;
        asked.clear();
    }

    /**
     * Whether a peer dialled this node at its advertised address; assumed if the peer does not say, or if a name was
     * dialled.
     */
    private static boolean isThere(@Nullable PeerAddress dialled, PeerAddress advertised) {
        return dialled == null || isName(advertised.host()) || isSame(dialled, advertised);
    }

    private static boolean isIpv6(String host) {
        return IPV6.matcher(host).matches();
    }

    private static boolean isName(String host) {
        return !IPV4.matcher(host).matches() && !isIpv6(host);
    }

    private static boolean isSame(PeerAddress one, PeerAddress other) {
        return one.port() == other.port() && written(one.host()).equals(written(other.host()));
    }

    /** An IPv6 address can be written in many ways. */
    private static String written(String host) {
        if (isIpv6(host)) {
            try {
                return InetAddress.getByName(host).getHostAddress();
            } catch (UnknownHostException e) {
                return host;
            }
        }
        return host.toLowerCase(Locale.ROOT);
    }

    private static boolean isLoopback(PeerAddress address) {
        String host = written(address.host());
        return host.equals("0:0:0:0:0:0:0:1") || (IPV4.matcher(host).matches() && host.startsWith("127."));
    }
}
