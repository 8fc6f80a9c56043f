package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.LinkTable;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Dials the seed nodes that are no live members (docs/contributing/protocol.md, section 5.10). A seed node that
 * restarts may know no other node, so its cluster has to find it. This class never asks discovery. On the loop.
 */
public final class SeedRedial {

    /** How often {@link #tick} is to be called. */
    public static final long TICK_MILLIS = 1_000;

    /** A longer list of seed nodes takes several turns. */
    static final int MAX_DIALS = 16;

    /** Longer than the time within which a second refusal becomes the problem {@code authentication_failing}. */
    static final long AFTER_REFUSAL_MILLIS = 125_000;

    private static final int MAX_ADDRESSES = 1_024;

    private final NodeId self;
    private final Roster roster;
    private final Ports ports;

    /** The node that last answered at an address, which need not be the one that it advertises. */
    private final Map<PeerAddress, NodeId> answers = new LruMap<>(MAX_ADDRESSES);

    /** The addresses whose last dial ended in a refusal, and when. */
    private final Map<PeerAddress, Long> refusedAt = new LruMap<>(MAX_ADDRESSES);

    private final Map<PeerAddress, DialRequest> inFlight = new HashMap<>();
    private int dialled;

    /**
     * What the redial uses of its node.
     *
     * @param millis a monotonic clock
     * @param seeds what discovery has listed last
     * @param linked the peer of that name if a link to it is up
     * @param dialler starts a dial, whose result is passed to {@link #onAnswered} or {@link #onFailed}
     * @param join asks a linked seed node to become a neighbour
     */
    public record Ports(
            LongSupplier millis,
            Supplier<List<Contact>> seeds,
            Function<NodeId, Optional<Peer>> linked,
            Consumer<DialRequest> dialler,
            Consumer<Peer> join) {}

    /** Knows nothing of any seed node yet. */
    public SeedRedial(NodeId self, Roster roster, Ports ports) {
        this.self = self;
        this.roster = roster;
        this.ports = ports;
    }

    /**
     * Dials the seed nodes if none is a live member. The members take turns by the wall clock, one in each second, so
     * that the rate does not depend on their number.
     */
    public void tick(long wallMillis) {
        List<Contact> seeds = ports.seeds().get();
        if (!refusedAt.isEmpty()) {
            seeds.stream().filter(this::isLive).forEach(seed -> refusedAt.remove(seed.address()));
        }
        if (seeds.isEmpty() || isAnyLive(seeds)) {
            return;
        }
        List<Member> members = liveMembers();
        if (!members.isEmpty()
                && members.get(Math.floorMod(wallMillis / TICK_MILLIS, members.size()))
                        .node()
                        .equals(self)) {
            dial(seeds, seed -> !refusedAt.containsKey(seed.address()));
        }
    }

    /**
     * Dials the seed nodes that are missing, whether or not another one is live.
     *
     * @param isChosen selects the addresses
     * @param isKnown selects the nodes that the overlay dials itself
     */
    void dialMissing(Predicate<PeerAddress> isChosen, Predicate<NodeId> isKnown) {
        noteAdvertisedAddresses(ports.seeds().get());
        dial(ports.seeds().get(), seed -> {
            NodeId node = nameOf(seed);
            Long refused = refusedAt.get(seed.address());
            return isChosen.test(seed.address())
                    && !isLive(seed)
                    && (node == null || !isKnown.test(node))
                    && (refused == null || ports.millis().getAsLong() - refused >= AFTER_REFUSAL_MILLIS);
        });
    }

    private boolean isAnyLive(List<Contact> seeds) {
        if (seeds.stream().anyMatch(this::isLive)) {
            return true;
        }
        noteAdvertisedAddresses(seeds);
        return seeds.stream().anyMatch(this::isLive);
    }

    /** A member that advertises the address of a seed node would answer there. Visits all members. */
    private void noteAdvertisedAddresses(List<Contact> seeds) {
        Map<PeerAddress, NodeId> advertised = new HashMap<>();
        liveMembers().forEach(member -> advertised.put(member.address(), member.node()));
        for (Contact seed : seeds) {
            NodeId member = advertised.get(seed.address());
            if (member != null) {
                answers.put(seed.address(), member);
            }
        }
    }

    private List<Member> liveMembers() {
        return roster.members().stream()
                .filter(member -> member.status().isPresent())
                .toList();
    }

    private boolean isLive(Contact seed) {
        return isLive(nameOf(seed));
    }

    private boolean isLive(@Nullable NodeId node) {
        return node != null
                && roster.member(node)
                        .filter(member -> member.status().isPresent())
                        .isPresent();
    }

    private @Nullable NodeId nameOf(Contact seed) {
        return seed.node() == null ? answers.get(seed.address()) : seed.node();
    }

    private void dial(List<Contact> seeds, Predicate<Contact> isDue) {
        List<Contact> due = new ArrayList<>(seeds.stream().filter(isDue).toList());
        Collections.rotate(due, -dialled);
        due.stream().limit(MAX_DIALS).forEach(this::dial);
        dialled += MAX_DIALS;
    }

    private void dial(Contact seed) {
        Optional<Peer> linked = Optional.ofNullable(nameOf(seed)).flatMap(ports.linked());
        if (linked.isPresent()) {
            ports.join().accept(linked.get());
        } else if (!inFlight.containsKey(seed.address())) {
            DialRequest dial = new DialRequest(seed.address(), seed.node(), 0, false, LinkTable.DIAL_TIMEOUT_MILLIS);
            inFlight.put(seed.address(), dial);
            ports.dialler().accept(dial);
        }
    }

    /** Whether this class has started that dial, and waits for its result. */
    boolean isDialling(DialRequest dial) {
        return dial.equals(inFlight.get(dial.address()));
    }

    /** A dial of a seed node has led to a link, whether this class has started it or a search. */
    void onAnswered(DialRequest dial, Peer peer) {
        answers.put(dial.address(), peer.node());
        refusedAt.remove(dial.address());
        if (inFlight.remove(dial.address(), dial) && !isLive(peer.node())) {
            ports.join().accept(peer);
        }
    }

    /** A dial of a seed node has failed, whether this class has started it or a search. */
    void onFailed(DialRequest dial, DialFailure failure) {
        inFlight.remove(dial.address(), dial);
        AuthFailure reason = failure.authentication();
        if (reason == AuthFailure.SELF) {
            answers.put(dial.address(), self);
        } else if (reason == null || reason == AuthFailure.HANDSHAKE_TIMEOUT) {
            refusedAt.remove(dial.address());
        } else {
            refusedAt.put(dial.address(), ports.millis().getAsLong());
        }
    }
}
