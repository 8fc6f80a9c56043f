package io.barrel.p2p.internal.io.address;

import io.barrel.p2p.internal.io.address.HostInterface.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The name of this host and the addresses at which others can reach it, as far as the host itself knows. */
public final class LocalAddresses {

    private static final String LOOPBACK = "127.0.0.1";
    private static final String UNKNOWN_HOST = "localhost";

    /**
     * The address that others can most likely reach comes first. An interface with the default route leads to them,
     * even if it is a bridge; one without may do so; a VPN has its default route for outgoing traffic, not for
     * incoming.
     */
    private static final Comparator<Candidate> BETTER_FIRST = Comparator.comparing(Candidate::reach)
            .thenComparing(Candidate::isIpv6)
            .thenComparing(candidate -> candidate.address().lifetime())
            .thenComparingLong(Candidate::metric);

    /** Equal ones have a fixed order too, so that a node finds the same address at each start. */
    private static final Comparator<Candidate> BEST_FIRST = BETTER_FIRST
            .thenComparingInt(candidate -> candidate.nic().index())
            .thenComparing(candidate -> !candidate.isNearGateway())
            .thenComparingInt(Candidate::position)
            .thenComparing(Candidate::bytes, Arrays::compareUnsigned);

    private final List<Candidate> candidates;

    /** Takes the candidate addresses, the best first. */
    private LocalAddresses(List<Candidate> candidates) {
        this.candidates = candidates;
    }

    /** How far an address can be reached, best first. */
    private enum Reachability {
        WORLD,
        NETWORK,
        BRIDGE,
        WORLD_BY_TUNNEL,
        TUNNEL,
        /** 169.254.0.0/16: the host got no other address. */
        UNCONFIGURED,
        HOST
    }

    /**
     * An address that others may reach.
     *
     * @param route the default route of its family over its interface; null if there is none
     * @param position its place on the interface; the kernel lists those of IPv6 in no order
     */
    private record Candidate(
            HostInterface nic,
            HostInterface.Address address,
            @Nullable DefaultRoute route,
            int position) {

        InetAddress inet() {
            return address.address();
        }

        String host() {
            return withoutZone(inet().getHostAddress());
        }

        boolean isIpv6() {
            return !(inet() instanceof Inet4Address);
        }

        byte[] bytes() {
            return inet().getAddress();
        }

        long metric() {
            return route == null ? Long.MAX_VALUE : route.metric();
        }

        boolean isNearGateway() {
            return route != null && route.gateway() != null && address.isInSubnet(route.gateway());
        }

        Reachability reach() {
            if (inet().isLinkLocalAddress()) {
                return nic.kind() == Kind.CARD ? Reachability.UNCONFIGURED : Reachability.HOST;
            }
            if (nic.kind() == Kind.TUNNEL) {
                return route == null ? Reachability.TUNNEL : Reachability.WORLD_BY_TUNNEL;
            }
            if (route != null) {
                return Reachability.WORLD;
            }
            return switch (nic.kind()) {
                case CARD -> Reachability.NETWORK;
                case BRIDGE -> Reachability.BRIDGE;
                default -> Reachability.HOST;
            };
        }
    }

    /**
     * The addresses of the network interfaces that are up now. Asks the system, never the network.
     *
     * @throws UncheckedIOException if the interfaces cannot be listed
     */
    public static LocalAddresses ofThisHost() {
        try {
            return of(HostInterface.ofThisHost(), DefaultRoute.ofThisHost());
        } catch (IOException e) {
            throw new UncheckedIOException("the network interfaces cannot be listed", e);
        }
    }

    static LocalAddresses of(List<HostInterface> nics, List<DefaultRoute> routes) {
        List<Candidate> candidates = new ArrayList<>();
        for (HostInterface nic : nics) {
            for (int position = 0; position < nic.addresses().size(); position++) {
                HostInterface.Address address = nic.addresses().get(position);
                boolean ipv6 = !(address.address() instanceof Inet4Address);
                if (isReachable(address.address(), ipv6)) {
                    DefaultRoute route = routes.stream()
                            .filter(defaultRoute -> defaultRoute.ipv6() == ipv6
                                    && defaultRoute.interfaceName().equals(nic.name()))
                            .min(Comparator.comparingLong(DefaultRoute::metric))
                            .orElse(null);
                    candidates.add(new Candidate(nic, address, route, ipv6 ? 0 : position));
                }
            }
        }
        candidates.sort(BEST_FIRST);
        return new LocalAddresses(candidates);
    }

    /** A link-local IPv6 address is useless without the name of the interface, which means nothing on other hosts. */
    private static boolean isReachable(InetAddress address, boolean ipv6) {
        return !address.isLoopbackAddress()
                && !address.isAnyLocalAddress()
                && !address.isMulticastAddress()
                && !(ipv6 && address.isLinkLocalAddress());
    }

    /**
     * The host to advertise: the configured one; otherwise the bind address, if it is a particular one; otherwise the
     * address at which others can most likely reach this host, IPv4 before IPv6; otherwise 127.0.0.1. An IPv6 address
     * is given without the name of a network interface.
     *
     * @param configured advertise-address, or null
     * @param bindAddress bind-address; a host name is resolved, which may block
     */
    public String advertiseHost(@Nullable String configured, String bindAddress) {
        if (configured != null) {
            return configured;
        }
        if (!isWildcard(bindAddress)) {
            return withoutZone(bindAddress);
        }
        return candidates.isEmpty() ? LOOPBACK : candidates.get(0).host();
    }

    /** Whether others may reach this host at that address. */
    boolean has(String host) {
        return find(host).isPresent();
    }

    private Optional<Candidate> find(String host) {
        return candidates.stream()
                .filter(candidate -> candidate.host().equals(host))
                .findFirst();
    }

    /**
     * The address to advertise in place of the current one: one that others can more likely reach, or any if the
     * current one is gone. A host whose network is down keeps its address, because it will most likely get it back.
     *
     * @param host the current one, as {@link #advertiseHost} returned it
     */
    Optional<String> replacementFor(String host) {
        Optional<Candidate> current = find(host);
        return candidates.stream()
                .findFirst()
                .filter(best -> current.isPresent()
                        ? BETTER_FIRST.compare(best, current.get()) < 0
                        : best.reach() != Reachability.HOST || isLoopback(host))
                .map(Candidate::host);
    }

    /** Whether a host without a network advertises this. */
    static boolean isLoopback(String host) {
        return host.equals(LOOPBACK);
    }

    /** Removes the zone after a {@code %}, except from a link-local address, which is useless without its zone. */
    private static String withoutZone(String host) {
        int nic = host.indexOf('%');
        return nic < 0 || host.regionMatches(true, 0, "fe80:", 0, 5) ? host : host.substring(0, nic);
    }

    /**
     * A name for this host: {@code HOSTNAME}, which containers set; otherwise the host's own name; otherwise
     * {@code localhost}. May block for a look-up of that name.
     */
    public static String hostname(Map<String, String> environment) {
        String given = environment.getOrDefault("HOSTNAME", "").strip();
        if (!given.isEmpty()) {
            return given;
        }
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return UNKNOWN_HOST;
        }
    }

    /**
     * Whether a socket bound there receives packets to any address of this host. A name is resolved, which may block.
     */
    public static boolean isWildcard(String bindAddress) {
        try {
            return InetAddress.getByName(bindAddress).isAnyLocalAddress();
        } catch (UnknownHostException e) {
            // Binding will fail and report it.
            return false;
        }
    }
}
