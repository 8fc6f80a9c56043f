package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.io.link.DialFailure;
import io.barrel.p2p.internal.io.link.DialRequest;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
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

    /**
     * When an address that has led to this node is dialled again: a name or a load balancer may lead elsewhere then.
     */
    static final long SKIP_SELF_MILLIS = 10_000;

    private static final long SKIP_FOREIGN_MILLIS = 30_000;

    private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|::1");

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.contacts.ContactFinder");

    private final SeedTable table;
    private final Loop loop;
    private final ExecutorService worker;
    private final Consumer<DialRequest> dialler;
    private final Function<NodeId, Optional<Peer>> linked;
    private final Map<DialRequest, Dial> dials = new HashMap<>();
    private boolean reachedAny;

    private record Dial(Contact contact, Consumer<Peer> onAnswered, Consumer<DialFailure> onFailed) {}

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
     * @param table gets the result of each dial
     * @param dialler starts a dial, whose result is passed to {@link #linkUp} or {@link #dialFailed}
     * @param linked the peer of that name if a link to it is up
     */
    public ContactFinder(
            SeedTable table,
            Loop loop,
            ExecutorService worker,
            Consumer<DialRequest> dialler,
            Function<NodeId, Optional<Peer>> linked) {
        this.table = table;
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
        return find(source, skip, onReached, onExhausted, listed -> {});
    }

    /** As above; {@code onListed} gets all contacts when the look-up ends, even if the search has ended before. */
    ContactAttempts find(
            Source source,
            Predicate<Contact> skip,
            Consumer<Peer> onReached,
            Consumer<ContactAttempts> onExhausted,
            Consumer<List<Contact>> onListed) {
        Search search = new Search(skip, onReached, onExhausted, onListed);
        try {
            Future<?> task = worker.submit(() -> ask(source, search));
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

    /** Looks up the contacts without dialling them; reports once, on the loop, never within this call. */
    void lookUp(Source source, Consumer<List<Contact>> onListed) {
        find(source, any -> true, none -> {}, tried -> {}, onListed);
    }

    /** Asks the source for contacts, and passes them to the search. On the worker. */
    private void ask(Source source, Search search) {
        try {
            Map<String, String> failures = source.contacts(contact -> runOnLoop(() -> search.add(contact)));
            runOnLoop(() -> search.onLookupDone(failures));
        } catch (IOException | RuntimeException e) {
            log.atWarn()
                    .addKeyValue("node", table.self().node())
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

    /** Whether any search has ended with a contact. */
    boolean hasReachedAny() {
        return reachedAny;
    }

    /** Dials a contact. A link to the node {@code expected} there counts as its answer, within this call. */
    void dial(Contact contact, Optional<NodeId> expected, Consumer<Peer> onAnswered, Consumer<DialFailure> onFailed) {
        expected.flatMap(linked).ifPresentOrElse(onAnswered, () -> {
            DialRequest request = new DialRequest(contact.address(), contact.node(), 0, false, DIAL_TIMEOUT);
            dials.put(request, new Dial(contact, onAnswered, onFailed));
            dialler.accept(request);
        });
    }

    /** A link came up; does nothing unless it was dialled here. */
    void linkUp(Link link, DialRequest request) {
        Dial dial = dials.remove(request);
        if (dial != null) {
            table.onAnswered(dial.contact(), link.peer());
            dial.onAnswered().accept(new Peer(link.peer(), link.session().address()));
        }
    }

    /** A dial failed; does nothing unless it was started here. */
    void dialFailed(DialRequest request, DialFailure failure) {
        Dial dial = dials.remove(request);
        if (dial != null) {
            log.atDebug()
                    .addKeyValue("node", table.self().node())
                    .log("Contact not reached: {} failed: {}", request, failure.detail());
            table.onFailed(dial.contact(), failure);
            dial.onFailed().accept(failure);
        }
    }

    /** A generated name ends with the name of its host, which outlasts a change of that host's address. */
    private boolean isLocal(Contact contact) {
        Peer local = table.self();
        String host = contact.address().host();
        NodeId node = contact.node();
        return LOOPBACK.matcher(host).matches()
                || host.equals(local.address().host())
                || (node != null && node.host().equals(local.node().host()));
    }

    /** One search for a contact. It begins to dial while the look-up is still finding more contacts. */
    private final class Search {

        private final ContactAttempts attempts = new ContactAttempts();
        private final Predicate<Contact> skip;
        private final Consumer<Peer> onReached;
        private final Consumer<ContactAttempts> onExhausted;
        private final Consumer<List<Contact>> onListed;
        private final Deque<Contact> remaining = new ArrayDeque<>();
        private final List<Contact> listed = new ArrayList<>();
        private int inFlight;
        private boolean lookupDone;
        private boolean done;
        private long firstDial = -1;
        /** Whether the next contact must wait for the stagger delay. */
        private boolean staggering;

        Search(
                Predicate<Contact> skip,
                Consumer<Peer> onReached,
                Consumer<ContactAttempts> onExhausted,
                Consumer<List<Contact>> onListed) {
            this.skip = skip;
            this.onReached = onReached;
            this.onExhausted = onExhausted;
            this.onListed = onListed;
        }

        void add(Contact contact) {
            listed.add(contact);
            if (table.isSelf(contact) || table.failure(contact, SKIP_SELF_MILLIS) == AuthFailure.SELF) {
                attempts.foundSelf(contact);
                return;
            }
            if (table.failure(contact, SKIP_FOREIGN_MILLIS) == AuthFailure.DATABASE_MISMATCH) {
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
                onListed.accept(List.copyOf(listed));
            }
        }

        private void next() {
            boolean silent = firstDial >= 0 && loop.now() - firstDial >= BURST_AFTER;
            dialNext(silent ? BURST : 1);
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

        private void dialNext(int max) {
            for (int i = 0; i < max && !done && !remaining.isEmpty() && inFlight < MAX_IN_FLIGHT; i++) {
                if (firstDial < 0) {
                    firstDial = loop.now();
                }
                Contact contact = remaining.remove();
                inFlight++;
                dial(
                        contact,
                        Optional.ofNullable(contact.node()),
                        peer -> reached(contact, peer),
                        why -> failed(contact, why));
            }
        }

        private void reached(Contact contact, Peer peer) {
            if (!done) {
                done = true;
                reachedAny = true;
                table.onReached(contact);
                attempts.reached(peer);
                onReached.accept(peer);
            }
        }

        private void failed(Contact contact, DialFailure why) {
            inFlight--;
            attempts.failed(contact, isLocal(contact), why);
            dialNext(1);
            endIfExhausted();
        }

        private void endIfExhausted() {
            if (!done && lookupDone && remaining.isEmpty() && inFlight == 0) {
                done = true;
                onExhausted.accept(attempts);
            }
        }
    }
}
