package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.leader.Candidacy;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.util.function.SingletonSupplier;

/**
 * Lets calls of {@link LeaderOnly} methods wait while nobody leads, and warns of skipped ones. Any thread may call it.
 * A call joins the concurrent set of waiting ones before it reads the volatile {@code stopping}, so a stop misses none.
 */
final class ElectionWait {

    private static final Logger logger = LoggerFactory.getLogger(ElectionWait.class);

    /** How long a call waits by default beyond the usual wait. A failover takes about six seconds. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    /** While nobody leads, a method gets one warning in this time for the same kind of cause. */
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);

    private enum Cause {
        NOT_STARTED,
        NO_LEADER,
        STOPPED
    }

    private record Warning(LeaderOnlyMethod method, Cause cause) {}

    private final Supplier<Duration> defaultWait;
    private final Set<CompletableFuture<Void>> waiting = ConcurrentHashMap.newKeySet();
    private final Map<Warning, Long> warnedAt = new ConcurrentHashMap<>();
    private volatile boolean stopping;

    /** {@code usualWait} is for how long a node can have to wait for its peers, or for the lease of its scope. */
    ElectionWait(Supplier<Duration> usualWait) {
        this.defaultWait = SingletonSupplier.of(() -> usualWait.get().plus(MARGIN));
    }

    /** Returns true when a node leads, or false if the call is to be skipped because none does. */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    boolean await(LeaderOnlyMethod method, Candidacy candidacy) {
        Duration given = method.maxWait();
        Duration bound = given == null ? defaultWait.get() : given;
        CompletableFuture<Void> decided = candidacy.decided(bound).toCompletableFuture();
        waiting.add(decided);
        try {
            if (!decided.isDone() && given == null && method.repeatsWithin(bound)) {
                // The next tick of the method comes soon. Waiting would delay the other tasks of the scheduler.
                return false;
            }
            if (stopping) {
                decided.cancel(false);
            }
            // The node ends the wait. This bound is for a node whose clock is frozen, as in a test.
            decided.get(bound.plusSeconds(1).toMillis(), TimeUnit.MILLISECONDS);
            onLeaderElected(method);
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException timeout) {
                noLeader(method, bound, String.valueOf(timeout.getMessage()));
            } else if (stopping) {
                stopped(method, "the application stopped");
            } else {
                notStarted(method);
            }
        } catch (TimeoutException e) {
            noLeader(method, bound, "The node does not respond. In a test with virtual time, let time pass first");
        } catch (CancellationException e) {
            stopped(method, "the application stopped");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stopped(method, "its thread was interrupted");
        } finally {
            waiting.remove(decided);
            decided.cancel(false);
        }
        return false;
    }

    /** A node leads, so the next time without a leader gets a warning again. */
    void onLeaderElected(LeaderOnlyMethod method) {
        if (!warnedAt.isEmpty()) {
            warnedAt.remove(new Warning(method, Cause.NO_LEADER));
        }
    }

    /** The application starts. */
    void start() {
        stopping = false;
    }

    /** The application stops: calls that wait are skipped. */
    void stop() {
        stopping = true;
        waiting.forEach(decided -> decided.cancel(false));
    }

    /** Warns of a call that cannot wait: its thread may be the one that has to start the node. */
    void notStarted(LeaderOnlyMethod method) {
        warn(
                method,
                Cause.NOT_STARTED,
                "the node is not running. It starts after all beans are created, so call the method from an"
                        + " ApplicationRunner or on ApplicationReadyEvent, not from a constructor or @PostConstruct");
    }

    private void noLeader(LeaderOnlyMethod method, Duration bound, String why) {
        warn(
                method,
                Cause.NO_LEADER,
                "there has been no leader for " + bound.toMillis() + " ms or more. " + why
                        + ". @LeaderOnly(maxWait = ...) lets a call wait longer");
    }

    private void stopped(LeaderOnlyMethod method, String what) {
        warn(method, Cause.STOPPED, what + " before the election was decided. It may have run on no node");
    }

    private void warn(LeaderOnlyMethod method, Cause cause, String why) {
        long now = System.nanoTime();
        Warning warning = new Warning(method, cause);
        Long last = warnedAt.putIfAbsent(warning, now);
        boolean shouldWarn =
                last == null || (now - last >= WARNING_INTERVAL.toNanos() && warnedAt.replace(warning, last, now));
        logger.atLevel(shouldWarn ? Level.WARN : Level.DEBUG)
                .addKeyValue("election", method.election())
                .log(
                        "A call of the @LeaderOnly method {} in the election {} was skipped: {}",
                        method.name(),
                        method.election(),
                        why);
    }
}
