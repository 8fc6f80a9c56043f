package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.protocol.hyparview.HyParView;
import io.barrel.p2p.internal.protocol.hyparview.MembershipInput;
import io.barrel.p2p.internal.runtime.loop.LoopCall;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a contact (seed node) to join through, and passes it to the membership machine. It is confined to the loop,
 * which writes the results of searches to volatile fields for any thread to read.
 */
public final class JoinCoordinator {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.contacts.OverlayContacts");
    private static final Logger report = LoggerFactory.getLogger("io.barrel.p2p.contacts.JoinReport");

    /** How long a DNS answer may be out of date: the cache of CoreDNS in Kubernetes' default configuration. */
    private static final long DNS_CACHE_MILLIS = 30_000;

    private final NodeId self;
    private final Loop loop;
    private final ContactFinder.Source source;
    private final ContactFinder finder;
    private final SeedRedial redial;
    private final PendingJoins joins;
    private final HyParView membership;
    private final SeedTable table;
    private final Consumer<MembershipInput> feed;
    private final ExhaustionListener exhausted;
    private final String adviceWhenAlone;
    private boolean advised;
    private volatile int known = -1;
    /** The results of the contacts that are being tried now. */
    private ContactAttempts current = new ContactAttempts();

    private volatile ContactResults attempts = ContactResults.NONE;
    /** The results of the last search of a node with neighbours. */
    private volatile ContactResults beyondNeighbours = ContactResults.NONE;

    private volatile boolean blocked;

    /** Since when each search has found only this node; {@link Long#MAX_VALUE} if the last search found more. */
    private long onlySelfSince = Long.MAX_VALUE;

    private volatile boolean listedAlone;
    private boolean hadNeighbour;
    private boolean missesContact;

    /** Notified when a search has reached no contact. */
    @FunctionalInterface
    public interface ExhaustionListener {

        /**
         * All contacts were tried.
         *
         * @param none whether there was no contact at all
         */
        void onExhausted(boolean none, ContactAttempts tried);
    }

    /**
     * Creates a coordinator, which looks for no contact until it is asked to.
     *
     * @param source where contacts come from
     * @param adviceWhenAlone what to log if the source has no contact at all
     * @param membership only read here
     * @param feed passes inputs to membership, on the loop
     * @param exhausted notified when all contacts have failed
     */
    public JoinCoordinator(
            NodeId self,
            Loop loop,
            ContactFinder.Source source,
            String adviceWhenAlone,
            ContactFinder finder,
            SeedRedial redial,
            HyParView membership,
            SeedTable table,
            Consumer<MembershipInput> feed,
            ExhaustionListener exhausted) {
        this.exhausted = exhausted;
        this.self = self;
        this.loop = loop;
        this.source = source;
        this.finder = finder;
        this.redial = redial;
        this.joins = new PendingJoins(loop);
        this.membership = membership;
        this.table = table;
        this.feed = feed;
        this.adviceWhenAlone = adviceWhenAlone;
    }

    /**
     * Follows a change of the node's state, and completes the requested joins that have succeeded.
     *
     * @param seeking whether the node has no neighbour and looks for one
     * @param active whether a node is an active peer
     * @param views the node's views, which are the result of a join that has succeeded
     */
    public void onStateChange(boolean seeking, Predicate<NodeId> active, Supplier<Views> views) {
        joins.completeAccepted(active, views);
        hadNeighbour |= membership.activeCount() > 0;
        if (!seeking) {
            attempts = ContactResults.NONE;
            onlySelfSince = Long.MAX_VALUE;
            listedAlone = false;
        }
    }

    /**
     * Whether the sources have listed this node and no other for longer than a cached answer lasts. It stays true while
     * later nodes start, until this one has a neighbour. Any thread.
     */
    public boolean wasListedAlone() {
        return listedAlone;
    }

    /** Whether this node has reached no other since its start, although its last search had contacts to reach. */
    public boolean isCutOff() {
        return missesContact && !hadNeighbour && !finder.hasReachedAny();
    }

    /** Whether any search has ended with a contact. */
    public boolean hasReachedAny() {
        return finder.hasReachedAny();
    }

    /** The results of the contacts tried last. Any thread. */
    public ContactResults attempts() {
        ContactResults tried = attempts;
        return blocked && tried.equals(ContactResults.NONE) ? beyondNeighbours : tried;
    }

    /** Follows the join status. Once refusals no longer block the node, {@link #attempts} stops showing them. */
    public void onJoinStatus(JoinStatus status) {
        blocked = status.isBlocked();
    }

    /** How many contacts the last unsuccessful search had to try; negative before the first. Any thread. */
    public int known() {
        return known;
    }

    /** Fails the requested joins through a contact that does not accept this node. */
    public void onRefused(NodeId contact) {
        joins.onRefused(contact);
    }

    /** Fails the requested joins through a node whose link has ended. */
    public void onLinkLost(NodeId node) {
        joins.onLinkLost(node);
    }

    /** Passes on a link that this node has dialled. */
    public void linkUp(Link link, DialRequest dial) {
        finder.linkUp(link, dial);
    }

    /** Passes on a failed dial. */
    public void dialFailed(DialRequest dial, DialFailure failure) {
        finder.dialFailed(dial, failure);
    }

    /** Joins through the first contact of a source that answers. */
    public void join(ContactFinder.Source source, String described, LoopCall<Views> join) {
        Consumer<Peer> onReached = contact -> {
            joins.add(contact.node(), join);
            feed.accept(new MembershipInput.ContactReached(contact, true));
        };
        Consumer<ContactAttempts> onExhausted = tried -> join.fail(PendingJoins.notReached(described, tried.summary()));
        finder.find(source, contact -> false, onReached, onExhausted);
    }

    /** Looks for a contact that is not an active peer, and joins through it. */
    public void seek() {
        Consumer<Peer> onReached = contact -> {
            recordAttempts(current);
            feed.accept(new MembershipInput.ContactReached(contact));
        };
        current = finder.find(source, contact -> matches(contact, membership::isActive), onReached, tried -> {
            known = tried.known();
            recordAttempts(tried);
            adviseOnce(tried);
            feed.accept(new MembershipInput.NoContact());
            exhausted.onExhausted(tried.isEmpty(), tried);
        });
    }

    private void adviseOnce(ContactAttempts tried) {
        if (!advised && tried.isEmpty() && membership.activeCount() == 0) {
            advised = true;
            report.atInfo()
                    .addKeyValue("node", self)
                    .log("{} knows no other node and waits to be joined; {}", self, adviceWhenAlone);
        }
    }

    private void recordAttempts(ContactAttempts tried) {
        if (membership.activeCount() == 0) {
            attempts = tried.snapshot();
            missesContact = tried.missesContact();
            onlySelfSince = tried.listsOnlySelf() ? Math.min(onlySelfSince, loop.now()) : Long.MAX_VALUE;
            listedAlone = listedAlone || onlySelfSince <= loop.now() - DNS_CACHE_MILLIS;
        }
    }

    /** Tries the contacts that are no members, because they may have restarted or be in another network partition. */
    public void seekMissingContacts() {
        // Those that were reached before are dialled outside the search, which ends with the first answer: a node that
        // has left answers for as long as it runs.
        seekUnknownContact(listed -> redial.dialMissing(listed, seed -> table.wasReached(seed) && !isInOverlay(seed)));
    }

    /** Tries a contact that was never reached and is not a member. */
    public void seekUnknownContact() {
        seekUnknownContact(listed -> {});
    }

    private void seekUnknownContact(Consumer<List<Contact>> onListed) {
        Function<Contact, Optional<NodeId>> memberAt = table.members();
        Predicate<Contact> isKnown =
                contact -> table.wasReached(contact) || memberAt.apply(contact).isPresent() || isInOverlay(contact);
        Consumer<Peer> onReached = contact -> feed.accept(new MembershipInput.ContactReached(contact));
        Consumer<ContactAttempts> onExhausted = tried -> {
            log.atDebug().addKeyValue("node", self).log("No new contact among the {} to try", tried.known());
            beyondNeighbours = tried.snapshot();
            exhausted.onExhausted(false, tried);
        };
        finder.find(source, isKnown, onReached, onExhausted, onListed);
    }

    /** Whether the contact names a node that is in a view or remembered as lost, which the overlay dials itself. */
    private boolean isInOverlay(Contact contact) {
        return matches(contact, membership::knows);
    }

    /**
     * Links to the first contact that answers and is not in {@code except}, without joining through it. Reports null if
     * there is none.
     */
    public void reach(List<Peer> except, Consumer<@Nullable Peer> reached) {
        Predicate<Contact> skipped = contact -> except.stream()
                .anyMatch(peer ->
                        peer.address().equals(contact.address()) || peer.node().equals(contact.node()));
        finder.find(source, skipped, reached, tried -> reached.accept(null));
    }

    /** Dials a contact that may be gone and reports whether it answered; joins through it if it did. */
    public void probe(Contact contact, Consumer<Boolean> responded) {
        ContactFinder.Source source = found -> {
            found.accept(contact);
            return Map.of();
        };
        Consumer<Peer> onReached = peer -> {
            feed.accept(new MembershipInput.ContactReached(peer));
            responded.accept(true);
        };
        finder.find(source, any -> false, onReached, tried -> responded.accept(tried.refused() > 0));
    }

    private static boolean matches(Contact contact, Predicate<NodeId> known) {
        @Nullable NodeId node = contact.node();
        return node != null && known.test(node);
    }
}
