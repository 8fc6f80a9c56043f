package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Grant;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.LockEntry;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal.Kind;
import io.barrel.p2p.lock.DistributedLocks;
import io.barrel.p2p.wire.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one seat on its owner. It grants none before {@link #open}. A key that nobody holds or awaits takes no
 * memory. Times are monotonic milliseconds. No I/O. On the loop.
 */
final class SeatLocks {

    /** How long a request that only tries waits for the holder to confirm that it has not released the lock. */
    static final long CHECK_MILLIS = 250;

    private static final Comparator<Request> OLDEST_FIRST =
            Comparator.<Request>comparingLong(request -> request.since).thenComparingLong(request -> request.number);

    private static final class Request {

        final NodeId client;
        final long id;
        final Lock lock;
        final long since;
        final long number;
        long token;
        boolean tries;

        Request(NodeId client, long id, Lock lock, long since, long number) {
            this.client = client;
            this.id = id;
            this.lock = lock;
            this.since = since;
            this.number = number;
        }
    }

    private static final class Lock {

        final String key;
        final NavigableSet<Request> waiters = new TreeSet<>(OLDEST_FIRST);

        @Nullable
        Request holder;

        Lock(String key) {
            this.key = key;
        }
    }

    private record Check(Request request, long until) {}

    private final int seat;
    private final long term;
    private final LongSupplier wallMillis;
    private final BiConsumer<NodeId, KeyedMessage> clients;
    private final Map<String, Lock> locks = new LinkedHashMap<>();
    private final Map<NodeId, Map<Long, Request>> byClient = new HashMap<>();

    /** By the number of the request, oldest first. */
    private final Map<Long, Check> checks = new LinkedHashMap<>();

    private long requests;

    /** 0 until it is open. */
    private long lastToken;

    /** Tokens follow the time of day, so that they also exceed those of the other side of an earlier partition. */
    SeatLocks(int seat, long term, LongSupplier wallMillis, BiConsumer<NodeId, KeyedMessage> clients) {
        this.wallMillis = wallMillis;
        this.seat = seat;
        this.term = term;
        this.clients = clients;
    }

    void open(long firstToken) {
        lastToken = firstToken;
        for (Lock lock : List.copyOf(locks.values())) {
            review(lock);
            lock.waiters.stream().filter(waiter -> waiter.tries).toList().forEach(this::deny);
        }
    }

    long lastToken() {
        return lastToken;
    }

    private boolean isOpen() {
        return lastToken != 0;
    }

    private Map<Long, Request> of(NodeId client) {
        return byClient.computeIfAbsent(client, same -> new LinkedHashMap<>());
    }

    /** Makes the requests of a client those that it has reported. */
    void onReport(NodeId client, List<LockEntry> reported, long now) {
        Set<Long> ids = reported.stream().map(LockEntry::id).collect(Collectors.toSet());
        removeAll(of(client).values().stream()
                .filter(request -> !ids.contains(request.id))
                .toList());
        for (LockEntry entry : reported) {
            if (entry.token() == 0) {
                acquire(client, entry, now);
            } else if (!of(client).containsKey(entry.id())) {
                restore(client, entry, now);
            }
        }
    }

    /** Once the seat is open, a holder that it does not know may have been followed by another. */
    private void restore(NodeId client, LockEntry entry, long now) {
        Lock known = locks.get(entry.key());
        Request rival = known == null ? null : known.holder;
        if (isOpen() || (rival != null && rival.token >= entry.token())) {
            signal(client, Kind.REVOKED, entry.id());
            return;
        }
        if (rival != null) {
            remove(rival);
            signal(rival.client, Kind.REVOKED, rival.id);
        }
        Request holder = add(client, entry, now);
        holder.token = entry.token();
        holder.lock.holder = holder;
    }

    private Request add(NodeId client, LockEntry entry, long now) {
        Lock lock = locks.computeIfAbsent(entry.key(), Lock::new);
        Request request = new Request(client, entry.id(), lock, now - entry.ageMillis(), ++requests);
        of(client).put(entry.id(), request);
        return request;
    }

    void acquire(NodeId client, LockEntry entry, long now) {
        Request known = of(client).get(entry.id());
        if (known == null && of(client).size() >= DistributedLocks.MAX_LOCKS) {
            return;
        }
        if (known != null && known.token != 0) {
            // The grant may have been lost.
            clients.accept(client, new Grant(seat, term, known.id, known.token));
            return;
        }
        Request request = known == null ? add(client, entry, now) : known;
        request.tries = entry.tries();
        request.lock.waiters.add(request);
        review(request.lock);
        Request holder = request.lock.holder;
        if (!request.tries || request.token != 0 || holder == null || !isOpen()) {
            return;
        }
        if (known != null || holder.client.equals(client)) {
            deny(request);
        } else {
            // A holder does not wait for its release to arrive, so this request may have overtaken that.
            checks.put(request.number, new Check(request, now + CHECK_MILLIS));
            signal(holder.client, Kind.CHECK, request.number);
        }
    }

    void onChecked(long number) {
        Check check = checks.get(number);
        if (check != null) {
            deny(check.request());
        }
    }

    /** Denies the requests whose holders have not answered in time, and returns when to call it again. */
    long advance(long now) {
        while (!checks.isEmpty()) {
            Check oldest = checks.values().iterator().next();
            if (oldest.until() > now) {
                return oldest.until();
            }
            deny(oldest.request());
        }
        return Long.MAX_VALUE;
    }

    private void deny(Request request) {
        remove(request);
        signal(request.client, Kind.DENIED, request.id);
    }

    void release(NodeId client, long id) {
        Request request = of(client).get(id);
        if (request != null) {
            remove(request);
            review(request.lock);
        }
    }

    void drop(NodeId client) {
        removeAll(List.copyOf(of(client).values()));
        byClient.remove(client);
    }

    /** Removes all before it grants, so that none of them gets a lock. */
    private void removeAll(List<Request> ended) {
        ended.forEach(this::remove);
        ended.forEach(request -> review(request.lock));
    }

    private void remove(Request request) {
        of(request.client).remove(request.id);
        checks.remove(request.number);
        if (request.token == 0) {
            request.lock.waiters.remove(request);
        } else {
            request.lock.holder = null;
        }
    }

    /** Grants a free lock to its first waiter, or forgets it. */
    private void review(Lock lock) {
        if (lock.holder == null && lock.waiters.isEmpty()) {
            locks.remove(lock.key);
        } else if (lock.holder == null && isOpen()) {
            Request next = Objects.requireNonNull(lock.waiters.pollFirst());
            checks.remove(next.number);
            lastToken = Math.max(lastToken + 1, HybridClock.timestamp(wallMillis.getAsLong()));
            next.token = lastToken;
            lock.holder = next;
            clients.accept(next.client, new Grant(seat, term, next.id, next.token));
        }
    }

    private void signal(NodeId client, Kind kind, long value) {
        clients.accept(client, new Signal(kind, seat, term, value));
    }
}
