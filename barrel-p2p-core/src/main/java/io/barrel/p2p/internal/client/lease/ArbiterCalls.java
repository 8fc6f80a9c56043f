package io.barrel.p2p.internal.client.lease;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.state.claim.CallbackKind;
import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.leader.LeaseRequest;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the {@link LeaseArbiter} on threads of its own, with a timeout, and counts the results.
 *
 * <p>Any thread may call it, and no method blocks; its state is in concurrent collections and a volatile flag. The
 * arbiter runs on {@code -leases} threads. All futures complete, on any thread: their stages must not block.
 */
public final class ArbiterCalls {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.leader.Leases");

    /** Calls for one lease that may block at once, so that a lease whose calls hang leaves threads to the others. */
    static final int MAX_BLOCKED = 4;

    private enum Result {
        GRANTED,
        REFUSED,
        FAILED
    }

    private final LeaseConfig config;
    private final Claims claims;
    private final Map<Result, LongAdder> results = new EnumMap<>(Result.class);
    private final Map<String, Integer> blocked = new ConcurrentHashMap<>();
    private final Set<CompletableFuture<?>> pending = ConcurrentHashMap.newKeySet();
    private volatile boolean failing;

    ArbiterCalls(LeaseConfig config, Claims claims) {
        this.config = config;
        this.claims = claims;
        for (Result result : Result.values()) {
            results.put(result, new LongAdder());
        }
    }

    /** As {@link LeaseArbiter#acquire}. Releases a lease granted too late, or possibly granted in a failed call. */
    @SuppressWarnings("FutureReturnValueIgnored") // a lease that is not released expires
    public CompletableFuture<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
        CompletableFuture<OptionalLong> reply =
                call(request, MAX_BLOCKED, arbiter -> arbiter.acquire(request, minimumTerm));
        CompletableFuture<OptionalLong> result = counted(withTimeout(reply), OptionalLong::isPresent);
        result.exceptionally(failure -> {
            reply.whenComplete((term, late) -> {
                if (late != null) {
                    release(request, MAX_BLOCKED);
                } else if (term.isPresent()) {
                    release(request);
                }
            });
            return OptionalLong.empty();
        });
        return result;
    }

    /** As {@link LeaseArbiter#renew}. */
    public CompletableFuture<Boolean> renew(LeaseRequest request) {
        return counted(withTimeout(call(request, MAX_BLOCKED, arbiter -> arbiter.renew(request))), renewed -> renewed);
    }

    /** As {@link LeaseArbiter#release}. Does not fail, and returns whether the arbiter has answered. */
    public CompletableFuture<Boolean> release(LeaseRequest request) {
        // Blocked acquisitions must not prevent the release, or nobody gets the lease until it expires.
        return release(request, 2 * MAX_BLOCKED);
    }

    private CompletableFuture<Boolean> release(LeaseRequest request, int maxBlocked) {
        return withTimeout(call(request, maxBlocked, arbiter -> arbiter.release(request)))
                .handle((done, failure) -> {
                    failing = failure != null;
                    if (failure != null) {
                        count(Result.FAILED);
                        log.atDebug().setCause(failure).log("The {} was not released, and will expire", request);
                    }
                    return failure == null;
                });
    }

    /** Whether the latest call has failed. */
    public boolean isFailing() {
        return failing;
    }

    private <T> CompletableFuture<T> call(
            LeaseRequest request, int maxBlocked, Function<LeaseArbiter, CompletionStage<T>> operation) {
        CompletableFuture<T> reply = new CompletableFuture<>();
        try {
            claims.execute(CallbackKind.LEASES, () -> invoke(request.name(), maxBlocked, operation, reply));
        } catch (RejectedExecutionException e) {
            reply.completeExceptionally(e);
        }
        return reply;
    }

    private <T> void invoke(
            String name,
            int maxBlocked,
            Function<LeaseArbiter, CompletionStage<T>> operation,
            CompletableFuture<T> reply) {
        try {
            if (blocked.merge(name, 1, Integer::sum) > maxBlocked) {
                reply.completeExceptionally(
                        new IllegalStateException("earlier calls of the arbiter have not returned"));
            } else {
                ApplicationCode.run(
                        () -> Futures.relay(operation.apply(config.arbiter().orElseThrow()), reply),
                        reply::completeExceptionally);
            }
        } finally {
            blocked.computeIfPresent(name, (key, calls) -> calls == 1 ? null : calls - 1);
        }
    }

    @SuppressWarnings({"FutureReturnValueIgnored", "CollectionUndefinedEquality"}) // removing by identity does not fail
    private <T> CompletableFuture<T> withTimeout(CompletableFuture<T> reply) {
        CompletableFuture<T> result = new CompletableFuture<>();
        long timeoutMillis = config.duration().toMillis() / 3;
        pending.add(result);
        Runnable cancelTimeout = claims.schedule(
                timeoutMillis,
                () -> result.completeExceptionally(new TimeoutException("no answer within " + timeoutMillis + " ms")));
        result.whenComplete((value, failure) -> {
            cancelTimeout.run();
            pending.remove(result);
        });
        Futures.relay(reply, result);
        return result;
    }

    private <T> CompletableFuture<T> counted(CompletableFuture<T> call, Predicate<T> isGranted) {
        return call.whenComplete((value, failure) -> {
            failing = failure != null;
            count(failure != null ? Result.FAILED : isGranted.test(value) ? Result.GRANTED : Result.REFUSED);
        });
    }

    private void count(Result result) {
        Objects.requireNonNull(results.get(result)).increment();
    }

    /** Completes when the calls that are under way have ended. */
    CompletableFuture<Void> whenIdle() {
        return CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new))
                .handle((done, failure) -> null);
    }

    /** The node has stopped, and with it the timeouts. */
    void onStopped() {
        List.copyOf(pending)
                .forEach(call -> call.completeExceptionally(new IllegalStateException("the node has stopped")));
    }

    void bindTo(MeterRegistry registry) {
        results.forEach((result, count) -> FunctionCounter.builder("barrel.p2p.lease.requests", count, LongAdder::sum)
                .description("Lease requests, by result")
                .tag("result", result.name().toLowerCase(Locale.ROOT))
                .register(registry));
    }
}
