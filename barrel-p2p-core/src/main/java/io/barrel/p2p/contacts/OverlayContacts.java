package io.barrel.p2p.contacts;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.membership.HyParView;
import io.barrel.p2p.membership.MembershipInput;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.transport.DialFailure;
import io.barrel.p2p.transport.DialRequest;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds a contact (seed node) to join through, and passes it to the membership machine. Confined to the loop. */
public final class OverlayContacts {

    private static final Logger log = LoggerFactory.getLogger(OverlayContacts.class);

    private final NodeId self;
    private final ContactFinder.Source source;
    private final ContactFinder finder;
    private final Joins joins;
    private final HyParView membership;
    private final Roster roster;
    private final Consumer<MembershipInput> feed;
    private final Exhausted exhausted;
    private final JoinReport report;
    private int known = -1;
    /** The results of the contacts that are being tried now, and of those tried before. */
    private ContactAttempts current = new ContactAttempts();

    private ContactAttempts last = current;
    private volatile TriedContacts attempts = TriedContacts.NONE;
    /** The results of the search that keeps a node with neighbours from its first synchronization. */
    private volatile TriedContacts outnumbering = TriedContacts.NONE;

    /** Notified when a search has reached no contact. */
    @FunctionalInterface
    public interface Exhausted {

        /**
         * All contacts were tried.
         *
         * @param none whether there was none at all
         * @param refused whether one has refused this node, or was refused by it
         * @param outnumbered whether this node has neighbours, and at least as many have done so as it knows living members
         */
        void tried(boolean none, boolean refused, boolean outnumbered);
    }

    /**
     * Looks for no contact yet.
     *
     * @param source where contacts come from
     * @param adviceWhenAlone what to log if the source has no contact at all
     * @param membership only read here
     * @param feed passes inputs to membership, on the loop
     * @param exhausted notified when all contacts have failed
     */
    public OverlayContacts(
            NodeId self,
            Loop loop,
            ContactFinder.Source source,
            String adviceWhenAlone,
            ContactFinder finder,
            HyParView membership,
            Roster roster,
            Consumer<MembershipInput> feed,
            Exhausted exhausted) {
        this.exhausted = exhausted;
        this.self = self;
        this.source = source;
        this.finder = finder;
        this.joins = new Joins(loop);
        this.membership = membership;
        this.roster = roster;
        this.feed = feed;
        this.report = new JoinReport(self, loop, () -> last.isEmpty() ? current : last, adviceWhenAlone);
    }

    /**
     * The state of the node has changed.
     *
     * @param apart whether it has no neighbour and looks for one
     * @param peersLeft whether its last neighbours have left gracefully
     * @param active whether a node is an active peer
     * @param views its views, for those whose joins have succeeded
     */
    public void follow(boolean apart, boolean peersLeft, Predicate<NodeId> active, Supplier<Views> views) {
        joins.settle(active, views);
        report.follow(apart, peersLeft);
        if (!apart) {
            attempts = TriedContacts.NONE;
        }
    }

    /** The results of the contacts tried last. Any thread. */
    public TriedContacts attempts() {
        TriedContacts tried = attempts;
        return tried.equals(TriedContacts.NONE) ? outnumbering : tried;
    }

    /** The synchronization of the node has changed, so the refusals that were in its way are out of date. */
    public void syncChanged() {
        outnumbering = TriedContacts.NONE;
    }

    /** How many contacts there were to try when last asked; negative before that. */
    public int known() {
        return known;
    }

    /** A contact does not accept this node. */
    public void refused(NodeId contact) {
        joins.refused(contact);
    }

    /** The link to a node ended. */
    public void lost(NodeId node) {
        joins.lost(node);
    }

    /** A link came up that this node dialled. */
    public void linkUp(Link link, DialRequest dial) {
        finder.linkUp(link, dial);
    }

    /** A dial has failed. */
    public void dialFailed(DialRequest dial, DialFailure failure) {
        finder.dialFailed(dial, failure);
    }

    /** Joins through the first contact of a source that answers. */
    public void join(ContactFinder.Source source, String described, Request<Views> join) {
        finder.find(source, contact -> false, new ContactFinder.Outcome() {
            @Override
            public void reached(Peer contact) {
                joins.add(contact.node(), join);
                feed.accept(new MembershipInput.ContactReached(contact));
            }

            @Override
            public void nobody(ContactAttempts attempts) {
                join.fail(Joins.notReached(described, attempts.summary()));
            }
        });
    }

    /** Looks for a contact that is not an active peer, and joins through it. */
    public void seek() {
        current = finder.find(source, contact -> is(contact, membership::isActive), new ContactFinder.Outcome() {
            @Override
            public void reached(Peer contact) {
                tried(current);
                feed.accept(new MembershipInput.ContactReached(contact));
            }

            @Override
            public void nobody(ContactAttempts tried) {
                known = tried.known();
                tried(tried);
                feed.accept(new MembershipInput.NoContact());
                exhausted.tried(tried.isEmpty(), tried.refused() > 0, isOutnumbered(tried));
            }
        });
    }

    private void tried(ContactAttempts tried) {
        last = tried;
        if (membership.activeCount() == 0) {
            attempts = tried.now();
        }
    }

    private boolean isOutnumbered(ContactAttempts tried) {
        return membership.activeCount() > 0 && tried.refused() >= Math.max(2, roster.count(MemberStatus.ALIVE));
    }

    /**
     * Tries a contact that was never reached and is not a member, because it may be in another network partition.
     *
     * @param beforeSync whether the first synchronization waits for the result
     */
    public void seekStranger(boolean beforeSync) {
        Set<NodeId> names = new HashSet<>();
        Set<PeerAddress> addresses = new HashSet<>();
        for (Member member : roster.members()) {
            if (member.status() == MemberStatus.ALIVE) {
                names.add(member.node());
                addresses.add(member.address());
            }
        }
        Predicate<Contact> met = contact -> finder.hasReached(contact.address())
                || addresses.contains(contact.address())
                || is(contact, node -> names.contains(node) || membership.knows(node));
        finder.find(source, met, new ContactFinder.Outcome() {
            @Override
            public void reached(Peer contact) {
                feed.accept(new MembershipInput.ContactReached(contact));
            }

            @Override
            public void nobody(ContactAttempts attempts) {
                log.atDebug()
                        .addKeyValue("node", self)
                        .log("No contact that was not met before, of {} to try", attempts.known());
                boolean outnumbered = isOutnumbered(attempts);
                if (beforeSync) {
                    outnumbering = outnumbered ? attempts.now() : TriedContacts.NONE;
                }
                exhausted.tried(false, attempts.refused() > 0, outnumbered);
            }
        });
    }

    /** Links to the first contact that answers and is none of these, without joining. Reports null if there is none. */
    public void reach(List<Peer> except, Consumer<@Nullable Peer> reached) {
        Predicate<Contact> skipped = contact -> except.stream()
                .anyMatch(peer ->
                        peer.address().equals(contact.address()) || peer.node().equals(contact.node()));
        finder.find(source, skipped, new ContactFinder.Outcome() {
            @Override
            public void reached(Peer contact) {
                reached.accept(contact);
            }

            @Override
            public void nobody(ContactAttempts attempts) {
                reached.accept(null);
            }
        });
    }

    /** Dials a contact that may be gone and reports whether it answered; joins through it if it did. */
    public void visit(Contact contact, Consumer<Boolean> answered) {
        ContactFinder.Source source = found -> {
            found.accept(contact);
            return Map.of();
        };
        finder.find(source, any -> false, new ContactFinder.Outcome() {
            @Override
            public void reached(Peer peer) {
                feed.accept(new MembershipInput.ContactReached(peer));
                answered.accept(true);
            }

            @Override
            public void nobody(ContactAttempts attempts) {
                answered.accept(attempts.refused() > 0);
            }
        });
    }

    private static boolean is(Contact contact, Predicate<NodeId> known) {
        @Nullable NodeId node = contact.node();
        return node != null && known.test(node);
    }
}
