package io.barrel.p2p.transport.quic;

import io.barrel.p2p.transport.Loop;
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
final class Attempts {

    private static final long STAGGER = 250;

    /**
     * QUIC retransmits a lost first packet only after a second. A racing dial tries again after this time, up to
     * {@link #RACING_ATTEMPTS} times in all.
     */
    private static final long RACING_STAGGER = 150;

    private static final int RACING_ATTEMPTS = 3;

    private final Loop loop;
    private final long stagger;
    private final Consumer<InetSocketAddress> connect;
    private final Deque<InetSocketAddress> left;
    private final List<InetSocketAddress> underWay = new ArrayList<>();
    private Loop.@Nullable Cancellable next;

    /**
     * No attempt yet.
     *
     * @param addresses the addresses to try, best first; at least one
     * @param racing whether to also try again before an answer is overdue
     * @param connect begins an attempt, which ends in {@link #failed}, {@link #hold} or not at all
     */
    Attempts(Loop loop, List<InetSocketAddress> addresses, boolean racing, Consumer<InetSocketAddress> connect) {
        this.loop = loop;
        this.stagger = racing ? RACING_STAGGER : STAGGER;
        this.connect = connect;
        this.left = new ArrayDeque<>(addresses);
        for (int i = 0; racing && left.size() < RACING_ATTEMPTS; i++) {
            left.add(addresses.get(i % addresses.size()));
        }
    }

    /** Begins the next attempt, and schedules the others. */
    void begin() {
        stop();
        InetSocketAddress address = left.poll();
        if (address != null) {
            underWay.add(address);
            if (!left.isEmpty()) {
                next = loop.schedule(Guard.task(this::begin), stagger);
            }
            connect.accept(address);
        }
    }

    /** An attempt has failed. Returns whether there are others, in flight or to come. */
    boolean failed(InetSocketAddress address) {
        underWay.remove(address);
        InetSocketAddress following = left.peek();
        if (following != null && !following.equals(address)) {
            begin();
        }
        return !left.isEmpty() || !underWay.isEmpty();
    }

    /** An attempt has connected: starts no further one. The caller must cancel those in flight. */
    void hold(InetSocketAddress address) {
        stop();
        for (int i = underWay.size() - 1; i >= 0; i--) {
            left.addFirst(underWay.get(i));
        }
        underWay.clear();
        drop(address::equals);
    }

    /** Removes addresses that must not be tried any more. */
    void drop(Predicate<InetSocketAddress> unwanted) {
        left.removeIf(unwanted);
    }

    /** Whether there are addresses to try. */
    boolean isLeft() {
        return !left.isEmpty();
    }

    /** Begins no further attempt. */
    void stop() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }
}
