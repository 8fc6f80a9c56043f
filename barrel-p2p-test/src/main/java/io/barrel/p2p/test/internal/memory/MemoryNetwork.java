package io.barrel.p2p.test.internal.memory;

import io.barrel.p2p.internal.io.link.ClosedPortDetector;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.wire.PeerAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries packets between hosts with a random latency, unless they are lost or the direction is cut. All randomness
 * comes from its seed.
 */
public final class MemoryNetwork {

    private static final long MIN_LATENCY = 1;
    private static final long MAX_LATENCY = 5;

    private final VirtualTime time = new VirtualTime();
    private final SplittableRandom random;
    private final Map<PeerAddress, MemoryTransport> bound = new HashMap<>();
    private final Map<PeerAddress, PeerAddress> aliases = new HashMap<>();
    private final Set<HostPair> cuts = new HashSet<>();
    private Consumer<DialRequest> dialObserver = dial -> {};
    private double loss;
    private long bytesSent;
    private boolean icmp;
    private boolean cutsReject;
    private long minLatency = MIN_LATENCY;
    private long maxLatency = MAX_LATENCY;

    /** One direction between two hosts. */
    private record HostPair(PeerAddress from, PeerAddress to) {}

    /** An empty network. Latencies, losses and keys depend on the seed. */
    public MemoryNetwork(long seed) {
        random = new SplittableRandom(seed);
    }

    /** The virtual time of this network. */
    public VirtualTime time() {
        return time;
    }

    /** How many bytes all nodes have sent, including those that are gone. */
    public long bytesSent() {
        return bytesSent;
    }

    /** A host with that address. */
    public MemoryHost host(PeerAddress address) {
        return host(address, new MemoryStore());
    }

    /** A host with that address and a disk, which another host may have used before. */
    public MemoryHost host(PeerAddress address, MemoryStore disk) {
        return new MemoryHost(this, address, disk, random.split());
    }

    /** From now on dials of {@code name} reach {@code host}, as with a host name or a load balancer. */
    public void alias(PeerAddress name, PeerAddress host) {
        aliases.put(name, host);
    }

    /** Sets the share of packets that is lost, 0 to 1. */
    public void loss(double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("loss must be between 0 and 1: " + share);
        }
        loss = share;
    }

    /** Sets how long a packet takes: a random time between these, in milliseconds. */
    public void latency(long minMillis, long maxMillis) {
        if (minMillis < 0 || maxMillis < minMillis) {
            throw new IllegalArgumentException("not a range of latencies: " + minMillis + " to " + maxMillis + " ms");
        }
        minLatency = minMillis;
        maxLatency = maxMillis;
    }

    /** From now on packets from one host do not reach the other. */
    public void cut(MemoryHost from, MemoryHost to) {
        cuts.add(new HostPair(from.address(), to.address()));
    }

    /**
     * Lets hosts answer probes of a closed port with ICMP, on links that come up from now on. Without that, a crash
     * looks like a power failure.
     *
     * @param cutsReject whether a cut answers probes in the same way, as a firewall's REJECT rule does
     */
    public void enableIcmp(boolean cutsReject) {
        this.icmp = true;
        this.cutsReject = cutsReject;
    }

    /** Opens a probe of a port; null without ICMP. */
    ClosedPortDetector.@Nullable Probe openProbe(PeerAddress from, PeerAddress to) {
        return icmp ? new PortProbe(from, to) : null;
    }

    /** Sets what is called, on the stack of the dialling node, for each dial. */
    public void observeDials(Consumer<DialRequest> observer) {
        dialObserver = observer;
    }

    void onDial(DialRequest dial) {
        dialObserver.accept(dial);
    }

    /** Ends every cut and the loss. */
    public void heal() {
        cuts.clear();
        loss = 0;
    }

    void bind(PeerAddress address, MemoryTransport transport) {
        if (bound.putIfAbsent(address, transport) != null) {
            throw new IllegalStateException(address + " is in use");
        }
    }

    void unbind(PeerAddress address, MemoryTransport transport) {
        bound.remove(address, transport);
    }

    /** Frees an address. */
    void unbind(PeerAddress address) {
        bound.remove(address);
    }

    @Nullable
    MemoryTransport at(PeerAddress address) {
        return bound.get(aliases.getOrDefault(address, address));
    }

    /**
     * Sends a packet, as a task for the loop of a transport. It is lost if another transport is bound there when it
     * arrives.
     */
    void send(MemoryTransport from, MemoryTransport to, int bytes, Runnable packet) {
        bytesSent += bytes;
        boolean passes = !cuts.contains(new HostPair(from.boundAddress(), to.boundAddress()));
        // The random number is drawn in any case, so that a cut does not change what happens elsewhere.
        boolean lost = random.nextDouble() < loss;
        long latency = minLatency + random.nextLong(maxLatency - minLatency + 1);
        if (passes && !lost) {
            time.after(from.process().remainingMillis() + latency, () -> arrive(to, packet));
        }
    }

    private void arrive(MemoryTransport to, Runnable packet) {
        if (bound.get(to.boundAddress()) == to) {
            to.memoryLoop().arrive(packet);
        }
    }

    private final class PortProbe implements ClosedPortDetector.Probe {

        private final PeerAddress from;
        private final PeerAddress to;
        private boolean refused;

        PortProbe(PeerAddress from, PeerAddress to) {
            this.from = from;
            this.to = to;
        }

        @Override
        public void send() {
            boolean cut = cuts.contains(new HostPair(from, to)) || cuts.contains(new HostPair(to, from));
            if (random.nextDouble() >= loss && (cut ? cutsReject : !bound.containsKey(to))) {
                time.after(minLatency + maxLatency, () -> refused = true);
            }
            MemoryTransport sender = bound.get(from);
            MemoryTransport receiver = bound.get(to);
            if (sender != null && sender.process().send(this) && receiver != null && !cut) {
                receiver.memoryLoop().arrive(() -> receiver.process().charge(Cost.PACKET));
            }
        }

        @Override
        public boolean isRefused() {
            return refused;
        }

        @Override
        public void close() {
            /* There is no socket. */
        }
    }
}
