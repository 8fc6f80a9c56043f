package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.Loop;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Staggers the connection attempts of a dial over the addresses of a host (Happy Eyeballs, RFC 8305, section 5): each
 * starts shortly after the previous one, or as soon as that has failed. A state machine without I/O, confined to the
 * loop.
 */
final class HappyEyeballs {

    private static final long STAGGER_MILLIS = 250;

    /**
     * QUIC retransmits a lost first packet only after a second. A racing dial tries again after this time, up to
     * {@link #RACING_ATTEMPTS} times in all.
     */
    private static final long RACING_STAGGER_MILLIS = 150;

    private static final int RACING_ATTEMPTS = 3;

    private final Loop loop;
    private final long stagger;
    private final Consumer<InetSocketAddress> connect;
    private final Deque<InetSocketAddress> remaining;
    private final List<InetSocketAddress> inFlight = new ArrayList<>();
    private Loop.@Nullable Cancellable next;

    /**
     * No attempt yet.
     *
     * @param addresses the addresses to try, best first; at least one
     * @param racing whether to also try again before an answer is overdue
     * @param connect begins an attempt, which ends in {@link #onFailed}, {@link #onConnected} or not at all
     */
    HappyEyeballs(Loop loop, List<InetSocketAddress> addresses, boolean racing, Consumer<InetSocketAddress> connect) {
        this.loop = loop;
        this.stagger = racing ? RACING_STAGGER_MILLIS : STAGGER_MILLIS;
        this.connect = connect;
        this.remaining = new ArrayDeque<>(addresses);
        for (int i = 0; racing && remaining.size() < RACING_ATTEMPTS; i++) {
            remaining.add(addresses.get(i % addresses.size()));
        }
    }

    /** Begins the next attempt, and schedules the others. */
    void startNext() {
        stop();
        InetSocketAddress address = remaining.poll();
        if (address != null) {
            inFlight.add(address);
            if (!remaining.isEmpty()) {
                next = loop.schedule(LinkageGuard.task(this::startNext), stagger);
            }
            connect.accept(address);
        }
    }

    /** An attempt has failed. Returns whether there are others, in flight or to come. */
    boolean onFailed(InetSocketAddress address) {
        inFlight.remove(address);
        InetSocketAddress following = remaining.peek();
        if (following != null && !following.equals(address)) {
            startNext();
        }
        return !remaining.isEmpty() || !inFlight.isEmpty();
    }

    /** An attempt has connected: starts no further one. The caller must cancel those in flight. */
    void onConnected(InetSocketAddress address) {
        stop();
        for (int i = inFlight.size() - 1; i >= 0; i--) {
            remaining.addFirst(inFlight.get(i));
        }
        inFlight.clear();
        drop(address::equals);
    }

    /** Removes addresses that must not be tried any more. */
    void drop(Predicate<InetSocketAddress> unwanted) {
        remaining.removeIf(unwanted);
    }

    /** Whether there are addresses to try. */
    boolean hasRemaining() {
        return !remaining.isEmpty();
    }

    /** Begins no further attempt. */
    void stop() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }
}
