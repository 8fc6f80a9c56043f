package io.barrel.p2p.address;

import io.barrel.p2p.address.AddressDoubts.Sight;
import io.barrel.p2p.address.AddressDoubts.Step;
import io.barrel.p2p.error.UnhandledCaseException;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.LinkTable;
import io.barrel.p2p.transport.Loop;
import io.barrel.p2p.wire.PeerAddress;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the advertised address of a running node correct: watches the addresses of its host, and what its peers see. On
 * the loop.
 */
public final class AddressUpkeep {

    /** The interval between two checks, in milliseconds. */
    static final long PERIOD = 5_000;

    /** The same while a change is to be confirmed, or there is no network yet. */
    static final long SHORT_PERIOD = 1_000;

    private static final Logger log = LoggerFactory.getLogger(AddressUpkeep.class);

    private final OwnAddress own;
    private final Supplier<LocalAddresses> host;
    private final LinkTable links;
    private final IntSupplier alive;
    private final Loop loop;
    private final Executor worker;
    private final Runnable moved;
    private final AddressChoice choice = new AddressChoice();
    private final AddressDoubts doubts = new AddressDoubts();

    /**
     * Does nothing yet.
     *
     * @param host asks the system for the addresses of this host; fails with {@link UncheckedIOException}
     * @param alive how many members are alive, this node included
     * @param worker runs {@code host}
     * @param moved called when the address has changed
     */
    public AddressUpkeep(
            OwnAddress own,
            Supplier<LocalAddresses> host,
            LinkTable links,
            IntSupplier alive,
            Loop loop,
            Executor worker,
            Runnable moved) {
        this.own = own;
        this.host = host;
        this.links = links;
        this.alive = alive;
        this.loop = loop;
        this.worker = worker;
        this.moved = moved;
    }

    /** Begins. Any thread. */
    public void start() {
        boolean hurry = choice.isUnsure() || LocalAddresses.isLoopback(advertised());
        loop.schedule(this::check, hurry && !own.isChosen() ? SHORT_PERIOD : PERIOD);
    }

    private String advertised() {
        return own.self().address().host();
    }

    private void check() {
        if (own.isChosen()) {
            decide(null);
            return;
        }
        try {
            worker.execute(this::look);
        } catch (RejectedExecutionException e) {
            log.atDebug().log("The address is not checked: the node stops");
        }
    }

    /** On the worker. */
    private void look() {
        LocalAddresses now = localAddresses();
        try {
            loop.execute(() -> decide(now));
        } catch (RejectedExecutionException e) {
            log.atDebug().log("The address is not needed: the node stops");
        }
    }

    private @Nullable LocalAddresses localAddresses() {
        try {
            return host.get();
        } catch (UncheckedIOException e) {
            log.atDebug().setCause(e).log("The addresses of this host are not known now");
            return null;
        }
    }

    private void decide(@Nullable LocalAddresses now) {
        if (now != null) {
            choice.look(advertised(), now).ifPresent(to -> move(to, "the network of this host has changed"));
        }
        Step step =
                doubts.look(own.self().address(), sights(), alive.getAsInt() <= 2, at -> now != null && now.has(at));
        own.doubted(step instanceof Step.Ask);
        if (step instanceof Step.Move move) {
            choice.seenAt(move.host());
            move(move.host(), "peers see it there");
        } else if (step instanceof Step.Ask ask) {
            links.remake(ask.peer());
        } else if (step instanceof Step.Warn warn) {
            warn(warn.seenAt());
        } else if (step instanceof Step.Wait) {
            // There is nothing to be done.
        } else {
            throw new UnhandledCaseException(step);
        }
        start();
    }

    /** Leaves out what peers reported before the address changed, because it concerns the previous one. */
    private List<Sight> sights() {
        PeerAddress address = own.self().address();
        return links.links().stream()
                .filter(link -> link.route().isEmpty() && link.told().address().equals(address))
                .map(AddressUpkeep::sight)
                .toList();
    }

    private static Sight sight(Link link) {
        return new Sight(link.peer(), !link.dialled(), link.session().seen());
    }

    private void move(String to, String why) {
        PeerAddress before = own.self().address();
        PeerAddress address = own.moveTo(to);
        log.atInfo()
                .addKeyValue("node", own.self().node())
                .log(
                        "Others reach {} at {} (UDP) from now on, no longer at {}: {}",
                        own.self().node(),
                        address,
                        before,
                        why);
        moved.run();
    }

    private void warn(PeerAddress seenAt) {
        log.atWarn()
                .addKeyValue("node", own.self().node())
                .log(
                        "No peer can dial this node at {}, the address it advertises; they see it at {}. Set"
                                + " barrel.p2p.advertise-address to an address that they can dial",
                        own.self().address(),
                        seenAt);
    }
}
