package io.barrel.p2p.internal.client.keyed;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.internal.state.keyed.KeyedLocks;
import io.barrel.p2p.internal.state.keyed.LockTicket;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.lock.DistributedLocks;
import io.barrel.p2p.lock.LockLostException;
import io.barrel.p2p.lock.LockNotAcquiredException;
import io.barrel.p2p.lock.LockNotAcquiredException.Reason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link DistributedLocks}. The node takes part from {@link #enable} on, also after restarts. Any thread may
 * call it, and the locks of the blocking calls are in a concurrent map.
 */
public final class LocksClient implements DistributedLocks {

    private record Owner(Thread thread, String key) {}

    private final KeyedDriver<KeyedLocks> driver;
    private final KeyedServices services;
    private final Map<Owner, Grant> reentrant = new ConcurrentHashMap<>();
    private final LongAdder granted = new LongAdder();
    private final LongAdder busy = new LongAdder();
    private final LongAdder unavailable = new LongAdder();
    private final LongAdder lost = new LongAdder();

    /** Creates a client that takes no part yet. */
    public LocksClient(KeyedServices services) {
        this.services = services;
        this.driver = new KeyedDriver<>(ClaimReplica.KEYED_PREFIX + "locks", services);
    }

    /** Its part in the life cycle of the node. */
    public Capability capability() {
        return driver;
    }

    /** Takes part from now on. Before the first request. */
    public void enable() {
        driver.enable(KeyedLocks::new);
    }

    /** Empty unless this node takes part. */
    public Optional<SeatsStatus> seats() {
        return driver.isEnabled() ? Optional.of(SeatsStatus.of(driver)) : Optional.empty();
    }

    /** The locks that this node holds or awaits. */
    public CompletableFuture<List<KeyedLocks.Status>> status() {
        KeyedDriver<KeyedLocks>.Run run = driver.current();
        return run == null
                ? CompletableFuture.completedFuture(List.of())
                : run.node.call(
                        0, call -> run.step(machine -> call.complete(machine.status())), IllegalStateException::new);
    }

    @Override
    public DistributedLock acquire(String key, Duration wait) {
        check(key, wait);
        Owner owner = new Owner(Thread.currentThread(), key);
        Grant outer = reentrant.get(owner);
        if (outer != null && outer.enter()) {
            DistributedLock inner = new Handle(outer);
            if (!inner.isHeld()) {
                // Throws.
                inner.close();
            }
            return inner;
        }
        Grant grant = new Grant(key, wait, owner);
        DistributedLock lock = await(grant);
        reentrant.put(owner, grant);
        return lock;
    }

    /** As {@link #acquire}, but not reentrant, for a lock that outlasts the work of this thread. */
    public DistributedLock acquireDetached(String key, Duration wait) {
        check(key, wait);
        return await(new Grant(key, wait, null));
    }

    private DistributedLock await(Grant grant) {
        try {
            return grant.request().get();
        } catch (InterruptedException e) {
            grant.abandon();
            Thread.currentThread().interrupt();
            throw refusal(Reason.INTERRUPTED, grant.key(), "the thread was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof LockNotAcquiredException refusal) {
                throw new LockNotAcquiredException(refusal.reason(), String.valueOf(refusal.getMessage()));
            }
            throw new IllegalStateException("Cannot acquire the lock " + LogSafeText.of(grant.key()), e.getCause());
        }
    }

    @Override
    public Optional<DistributedLock> tryAcquire(String key) {
        try {
            return Optional.of(acquire(key, Duration.ZERO));
        } catch (LockNotAcquiredException e) {
            if (e.reason() != Reason.BUSY) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    @SuppressWarnings({"FutureReturnValueIgnored", "ReferenceEquality"}) // it does not fail, and seeks that very lock
    public CompletionStage<DistributedLock> acquireAsync(String key, Duration wait) {
        check(key, wait);
        Grant grant = new Grant(key, wait, null);
        CompletableFuture<DistributedLock> future = grant.request();
        future.whenComplete((lock, failure) -> {
            if (lock != grant.first) {
                grant.abandon();
            }
        });
        return future;
    }

    private static void check(String key, Duration wait) {
        if (key.isEmpty()
                || key.length() > MAX_KEY
                || !StandardCharsets.UTF_8.newEncoder().canEncode(key)) {
            throw new IllegalArgumentException("The key of a lock must be valid text of 1 to " + MAX_KEY
                    + " characters, found '" + LogSafeText.of(key) + "'");
        }
        if (wait.isNegative() || wait.compareTo(MAX_WAIT) > 0) {
            throw new IllegalArgumentException("The wait for a lock must be from 0 to 1 day, not " + wait);
        }
    }

    private LockNotAcquiredException refusal(Reason reason, String key, String cause) {
        (reason == Reason.BUSY ? busy : unavailable).increment();
        return new LockNotAcquiredException(reason, "Cannot acquire the lock " + LogSafeText.of(key) + ": " + cause);
    }

    /** Registers the meters. */
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("barrel.p2p.lock.held", () -> driver.read(KeyedLocks::held))
                .description("Locks by key that this node holds")
                .register(registry);
        Gauge.builder("barrel.p2p.lock.waiting", () -> driver.read(KeyedLocks::waiting))
                .description("Calls on this node that wait for a lock by key")
                .register(registry);
        Map.of("granted", granted, "busy", busy, "unavailable", unavailable)
                .forEach((result, count) -> FunctionCounter.builder("barrel.p2p.lock.requests", count, LongAdder::sum)
                        .description("Requests of this node for a lock by key, by result")
                        .tag("result", result)
                        .register(registry));
        FunctionCounter.builder("barrel.p2p.lock.lost", lost, LongAdder::sum)
                .description("Locks by key that were lost before they were closed")
                .register(registry);
    }

    /** One request, and the lock that it gets. */
    private final class Grant extends LockTicket {

        private final @Nullable Owner owner;
        private final KeyedDriver<KeyedLocks>.@Nullable Run run;
        private final Handle first = new Handle(this);

        /** How many handles are open. */
        private final AtomicInteger handles = new AtomicInteger(1);

        /** On the loop. */
        private KeyedPort.@Nullable Call<DistributedLock> call;

        Grant(String key, Duration wait, @Nullable Owner owner) {
            super(key, wait.plusNanos(999_999).toMillis());
            this.owner = owner;
            this.run = driver.current();
        }

        CompletableFuture<DistributedLock> request() {
            if (run == null) {
                return CompletableFuture.failedFuture(
                        refusal(Reason.UNAVAILABLE, key(), services.notRunning().reason()));
            }
            KeyedDriver<KeyedLocks>.Run running = run;
            return running.node.call(
                    0,
                    begun -> {
                        call = begun;
                        running.step(machine -> machine.acquire(this));
                    },
                    cause -> refusal(Reason.UNAVAILABLE, key(), cause));
        }

        @Override
        protected void onGranted() {
            granted.increment();
            Objects.requireNonNull(call).complete(first);
        }

        @Override
        protected void onRefused(Reason reason, String cause) {
            Objects.requireNonNull(call).fail(refusal(reason, key(), cause));
        }

        /** Nobody waits for the lock any more, or will close it. */
        void abandon() {
            if (run != null) {
                run.post(machine -> {
                    machine.release(this);
                    if (call != null) {
                        call.fail(new CancellationException());
                    }
                });
            }
        }

        /** Adds a handle; false if the last one is closed. */
        boolean enter() {
            return handles.getAndUpdate(open -> open == 0 ? 0 : open + 1) > 0;
        }

        /** The caller may have woken from a pause before the loop. */
        boolean isHeld() {
            if (run == null
                    || !run.isRunning()
                    || !(run.machine.isAlone() || services.claims().isResponsive(false))) {
                lose();
            }
            return !isLost();
        }

        void exit() {
            if (handles.decrementAndGet() > 0) {
                return;
            }
            if (owner != null) {
                reentrant.remove(owner, this);
            }
            if (isLost()) {
                lost.increment();
            }
            Objects.requireNonNull(run).post(machine -> machine.release(this));
        }
    }

    /** The result of one call. */
    private static final class Handle implements DistributedLock {

        private final Grant grant;
        private final AtomicBoolean isClosed = new AtomicBoolean();

        Handle(Grant grant) {
            this.grant = grant;
        }

        @Override
        public String key() {
            return grant.key();
        }

        @Override
        public Fence fence() {
            return new Fence(
                    grant.token(), Objects.requireNonNull(grant.run).node.name());
        }

        @Override
        public boolean isHeld() {
            return !isClosed.get() && grant.isHeld();
        }

        @Override
        public void close() {
            if (isClosed.compareAndSet(false, true)) {
                boolean wasHeld = grant.isHeld();
                grant.exit();
                if (!wasHeld) {
                    throw new LockLostException(key());
                }
            }
        }

        @Override
        public String toString() {
            return "the lock " + LogSafeText.of(key());
        }
    }
}
