package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Looks up the seed nodes and dials them while none of them is another live member (docs/contributing/protocol.md,
 * section 5.10). A seed node that restarts may know no other node, so its cluster has to find it, and a name that leads
 * to this node may lead to another one later. On the loop.
 */
public final class SeedRedial {

    /** How often {@link #tick} is to be called. */
    public static final long TICK_MILLIS = 1_000;

    /** A longer list of seed nodes takes several turns. */
    static final int MAX_DIALS = 16;

    /** Longer than the time within which a second refusal becomes the problem {@code authentication_failing}. */
    static final long AFTER_REFUSAL_MILLIS = 125_000;

    private final SeedTable table;
    private final ContactFinder finder;
    private final ContactFinder.Source source;
    private final Consumer<Peer> join;
    private final Set<PeerAddress> inFlight = new HashSet<>();
    private int dialled;
    private boolean lookingUp;
    private long ticksSinceLookUp;

    /** Whether any look-up has listed a seed node. The next two fields describe the last one that did. */
    private boolean hasSeeds;

    private boolean listsSelf;
    private List<NodeId> listedMembers = List.of();

    /**
     * Creates a redial, which does nothing before {@link #dialMissing} has shown it a seed node.
     *
     * @param join asks a linked seed node to become a neighbour
     */
    public SeedRedial(SeedTable table, ContactFinder finder, ContactFinder.Source source, Consumer<Peer> join) {
        this.table = table;
        this.finder = finder;
        this.source = source;
        this.join = join;
    }

    /** Looks up the seed nodes and dials them, if none is another live member and it is this node's turn. */
    public void tick(long wallMillis) {
        ticksSinceLookUp++;
        if (!hasSeeds || lookingUp || hasLiveSeed() || !hasTurn(wallMillis)) {
            return;
        }
        lookingUp = true;
        ticksSinceLookUp = 0;
        finder.lookUp(source, seeds -> {
            lookingUp = false;
            dialMissing(seeds, seed -> !hasLiveSeed() && !refuses(seed, Long.MAX_VALUE));
        });
    }

    private boolean hasLiveSeed() {
        return listedMembers.stream().anyMatch(table::isLive);
    }

    /**
     * The members take turns by the wall clock, one in each second, so that the rate does not depend on their number. A
     * seed node is slower, because it is normal for it to be the only one.
     */
    private boolean hasTurn(long wallMillis) {
        if (listsSelf) {
            return ticksSinceLookUp * TICK_MILLIS >= ContactFinder.SKIP_SELF_MILLIS;
        }
        List<NodeId> members = table.liveMembers().stream().map(Member::node).toList();
        return !members.isEmpty()
                && members.get(Math.floorMod(wallMillis / TICK_MILLIS, members.size()))
                        .equals(table.self().node());
    }

    /** Dials the chosen seed nodes of a look-up that has just ended, unless they are members or have just refused. */
    void dialMissing(List<Contact> seeds, Predicate<Contact> isChosen) {
        if (seeds.isEmpty()) {
            return;
        }
        Function<Contact, Optional<NodeId>> memberAt = table.members();
        List<NodeId> members = new ArrayList<>();
        List<Contact> missing = new ArrayList<>();
        for (Contact seed : seeds) {
            Optional<NodeId> member = memberAt.apply(seed);
            if (member.isPresent()) {
                members.add(member.get());
                table.clearFailure(seed);
            } else if (!table.isSelf(seed) && !refuses(seed, AFTER_REFUSAL_MILLIS)) {
                missing.add(seed);
            }
        }
        hasSeeds = true;
        listsSelf = seeds.stream().anyMatch(this::leadsToSelf);
        listedMembers = members;
        missing.removeIf(isChosen.negate());
        Collections.rotate(missing, -dialled);
        missing.stream().limit(MAX_DIALS).forEach(this::dial);
        dialled += Math.min(MAX_DIALS, missing.size());
    }

    private boolean leadsToSelf(Contact seed) {
        return table.isSelf(seed) || table.failure(seed, Long.MAX_VALUE) == AuthFailure.SELF;
    }

    private boolean refuses(Contact seed, long withinMillis) {
        return table.failure(seed, withinMillis) != null && !leadsToSelf(seed);
    }

    private void dial(Contact seed) {
        if (inFlight.add(seed.address())) {
            Consumer<Peer> onAnswered = peer -> {
                inFlight.remove(seed.address());
                if (!table.isLive(peer.node())) {
                    join.accept(peer);
                }
            };
            finder.dial(seed, table.nameOf(seed), onAnswered, failure -> inFlight.remove(seed.address()));
        }
    }
}
