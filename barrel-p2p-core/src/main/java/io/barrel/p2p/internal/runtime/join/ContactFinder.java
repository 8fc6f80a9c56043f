package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up contacts (seed nodes) off the loop, and dials them as they become known until one responds. Confined to
 * the loop, except for the look-up.
 */
public final class ContactFinder {

    /** How long the look-up of contacts may take, over all sources. */
    private static final long LOOKUP_TIMEOUT = 10_000;

    /** When a source that has not answered is interrupted, so that the next ones can be asked. */
    private static final long LOOKUP_INTERRUPT_AFTER = 8_000;

    /** If a contact has not answered after this time, the next one is dialled too; as in RFC 8305, section 5. */
    private static final long STAGGER = 250;

    /**
     * When the contacts tried first count as silent, and the others are tried faster: several at once, after shorter
     * pauses.
     */
    private static final long BURST_AFTER = 1_000;

    private static final int BURST = 10;
    private static final long BURST_STAGGER = 50;

    private static final long DIAL_TIMEOUT = 3_000;

    /** The most dials in flight: as many as a search can start within one dial timeout. */
    private static final int MAX_IN_FLIGHT = (int) (BURST * DIAL_TIMEOUT / BURST_STAGGER);

    private static final long SKIP_SELF_MILLIS = 300_000;
    private static final long SKIP_FOREIGN_MILLIS = 30_000;
    private static final int MAX_SKIPPED_ADDRESSES = 64;
    private static final int MAX_REACHED_ADDRESSES = 1_024;

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|::1");

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.contacts.ContactFinder");

    private final Supplier<Peer> self;
    private final Loop loop;
    private final ExecutorService worker;
    private final Consumer<DialRequest> dialler;
    private final Function<NodeId, Optional<Peer>> linked;
    private final Map<DialRequest, Search> searches = new HashMap<>();
    private final Map<PeerAddress, Long> ownAddresses = new LruMap<>(MAX_SKIPPED_ADDRESSES);
    private final Map<PeerAddress, Long> foreignAddresses = new LruMap<>(MAX_SKIPPED_ADDRESSES);
    private final Set<PeerAddress> reachedAddresses = Collections.newSetFromMap(new LruMap<>(MAX_REACHED_ADDRESSES));

    /** Where contacts come from; may block. */
    public interface Source {

        /**
         * Looks for contacts.
         *
         * @param found receives each as soon as it is known
         * @return why some sources failed, by their names
         */
        Map<String, String> contacts(Consumer<Contact> found) throws IOException;
    }

    /**
     * Creates a finder without a search.
     *
     * @param self this node, with its current address
     * @param dialler starts a dial, whose result is passed to {@link #linkUp} or {@link #dialFailed}
     * @param linked the peer of that name if a link to it is up
     */
    public ContactFinder(
            Supplier<Peer> self,
            Loop loop,
            ExecutorService worker,
            Consumer<DialRequest> dialler,
            Function<NodeId, Optional<Peer>> linked) {
        this.self = self;
        this.loop = loop;
        this.worker = worker;
        this.dialler = dialler;
        this.linked = linked;
    }

    /**
     * Looks for a contact that is not to be skipped; the outcome is reported once, on the loop, never within this call.
     *
     * @param onReached gets the contact that answered and is linked
     * @param onExhausted called if none answered, or there was none
     * @return the results of the contacts so far
     */
    ContactAttempts find(
            Source source, Predicate<Contact> skip, Consumer<Peer> onReached, Consumer<ContactAttempts> onExhausted) {
        Search search = new Search(skip, onReached, onExhausted);
        try {
            Future<?> task = worker.submit(() -> lookUp(source, search));
            loop.schedule(() -> task.cancel(true), LOOKUP_INTERRUPT_AFTER);
            loop.schedule(
                    () -> search.onLookupDone(Map.of("discovery", "it took longer than " + LOOKUP_TIMEOUT + " ms")),
                    LOOKUP_TIMEOUT);
        } catch (RejectedExecutionException e) {
            loop.execute(() ->
                    search.onLookupDone(Map.of("discovery", "too many look-ups are waiting, or the node is stopping")));
        }
        return search.attempts;
    }

    /** Asks the source for contacts, and passes them to the search. On the worker. */
    private void lookUp(Source source, Search search) {
        try {
            Map<String, String> failures = source.contacts(contact -> runOnLoop(() -> search.add(contact)));
            runOnLoop(() -> search.onLookupDone(failures));
        } catch (IOException | RuntimeException e) {
            log.atWarn()
                    .addKeyValue("node", self.get().node())
                    .setCause(e)
                    .log("Looking for contacts failed: a discovery backend threw an exception");
            runOnLoop(() -> search.onLookupDone(Map.of("discovery", String.valueOf(e.getMessage()))));
        } catch (LinkageError e) {
            // If the error were thrown, the future of this task would hide it.
            loop.fail(e);
        }
    }

    private void runOnLoop(Runnable event) {
        Tasks.executeOrDrop(loop, event);
    }

    /**
     * Whether an earlier search has ended with the contact at this address; the last 1,024 are remembered. A contact
     * that responded after another one does not count: this node has not joined through it, and it may be in another
     * network partition.
     */
    boolean hasReached(PeerAddress address) {
        return reachedAddresses.contains(address);
    }

    /** Whether any search has ended with a contact. */
    boolean hasReachedAny() {
        return !reachedAddresses.isEmpty();
    }

    /** Whether one of the searches has started that dial, and waits for its result. */
    boolean isDialling(DialRequest dial) {
        return searches.containsKey(dial);
    }

    /** A link came up; does nothing unless one of the searches dialled it. */
    void linkUp(Link link, DialRequest dial) {
        Search search = searches.remove(dial);
        if (search != null) {
            search.reached(dial.address(), new Peer(link.peer(), link.session().address()));
        }
    }

    /** A dial failed; does nothing unless one of the searches started it. */
    void dialFailed(DialRequest dial, DialFailure failure) {
        Search search = searches.remove(dial);
        if (search == null) {
            return;
        }
        if (failure.authentication() == AuthFailure.SELF) {
            ownAddresses.put(dial.address(), loop.now() + SKIP_SELF_MILLIS);
        } else if (failure.authentication() == AuthFailure.DATABASE_MISMATCH) {
            foreignAddresses.put(dial.address(), loop.now() + SKIP_FOREIGN_MILLIS);
        }
        search.failed(dial, failure);
    }

    private boolean isSelf(Contact contact) {
        Peer local = self.get();
        return local.node().equals(contact.node())
                || local.address().equals(contact.address())
                || isAmong(ownAddresses, contact);
    }

    /** A generated name ends with the name of its host, which outlasts a change of that host's address. */
    private boolean isLocal(Contact contact) {
        Peer local = self.get();
        String host = contact.address().host();
        NodeId node = contact.node();
        return LOOPBACK.matcher(host).matches()
                || host.equals(local.address().host())
                || (node != null && node.host().equals(local.node().host()));
    }

    private boolean isAmong(Map<PeerAddress, Long> skippedUntil, Contact contact) {
        Long until = skippedUntil.get(contact.address());
        return until != null && until - loop.now() > 0;
    }

    /** One search for a contact. It begins to dial while the look-up is still finding more contacts. */
    private final class Search {

        private final ContactAttempts attempts = new ContactAttempts();
        private final Predicate<Contact> skip;
        private final Consumer<Peer> onReached;
        private final Consumer<ContactAttempts> onExhausted;
        private final Deque<Contact> remaining = new ArrayDeque<>();
        private final Map<DialRequest, Contact> inFlight = new HashMap<>();
        private boolean lookupDone;
        private boolean done;
        private long firstDial = -1;
        /** Whether the next contact must wait for the stagger delay. */
        private boolean staggering;

        Search(Predicate<Contact> skip, Consumer<Peer> onReached, Consumer<ContactAttempts> onExhausted) {
            this.skip = skip;
            this.onReached = onReached;
            this.onExhausted = onExhausted;
        }

        void add(Contact contact) {
            if (isSelf(contact)) {
                attempts.foundSelf(contact);
                return;
            }
            if (isAmong(foreignAddresses, contact)) {
                attempts.foundForeign();
                return;
            }
            if (done || lookupDone || skip.test(contact)) {
                return;
            }
            attempts.found();
            remaining.add(contact);
            if (!staggering) {
                next();
            }
        }

        /** Ends the look-up: the search gets no further contacts. */
        void onLookupDone(Map<String, String> failures) {
            if (!lookupDone) {
                lookupDone = true;
                failures.forEach(attempts::lookupFailed);
                endIfExhausted();
            }
        }

        private void next() {
            boolean silent = firstDial >= 0 && loop.now() - firstDial >= BURST_AFTER;
            dial(silent ? BURST : 1);
            staggering = !done;
            if (staggering) {
                loop.schedule(this::onStaggerElapsed, silent ? BURST_STAGGER : STAGGER);
            }
            endIfExhausted();
        }

        private void onStaggerElapsed() {
            staggering = false;
            if (!remaining.isEmpty()) {
                next();
            }
        }

        private void dial(int max) {
            for (int i = 0; i < max && !done && !remaining.isEmpty() && inFlight.size() < MAX_IN_FLIGHT; i++) {
                dial(remaining.remove());
            }
        }

        private void dial(Contact contact) {
            NodeId node = contact.node();
            Optional<Peer> peer = node == null ? Optional.empty() : linked.apply(node);
            if (peer.isPresent()) {
                reached(contact.address(), peer.get());
                return;
            }
            if (firstDial < 0) {
                firstDial = loop.now();
            }
            DialRequest dial = new DialRequest(contact.address(), node, 0, false, DIAL_TIMEOUT);
            inFlight.put(dial, contact);
            searches.put(dial, this);
            dialler.accept(dial);
        }

        void reached(PeerAddress at, Peer contact) {
            if (!done) {
                done = true;
                reachedAddresses.add(at);
                attempts.reached(contact);
                onReached.accept(contact);
            }
        }

        void failed(DialRequest dial, DialFailure why) {
            Contact contact = inFlight.remove(dial);
            if (contact != null) {
                attempts.failed(contact, isLocal(contact), why);
            }
            log.atDebug()
                    .addKeyValue("node", self.get().node())
                    .log("Contact not reached: {} failed: {}", dial, why.detail());
            dial(1);
            endIfExhausted();
        }

        private void endIfExhausted() {
            if (!done && lookupDone && remaining.isEmpty() && inFlight.isEmpty()) {
                done = true;
                onExhausted.accept(attempts);
            }
        }
    }
}
