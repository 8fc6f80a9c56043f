package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.Neighbour;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries every member for its neighbours. There is one collection at a time, and its result is reused briefly, so that
 * many callers do not cause more requests. Any thread may call it; a lock guards the result. Blocks until the members
 * have responded, for {@link #TIMEOUT} at most, and before that until a running collection has ended.
 */
final class TopologyCollector {

    static final Duration TIMEOUT = Duration.ofSeconds(3);
    static final Duration CACHE_TTL = Duration.ofSeconds(2);
    static final int MAX_CONCURRENCY = 32;

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.membership.OverlaySurvey");

    private final BarrelP2p node;
    private final Duration timeout;
    private final Duration cacheTtl;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable OverlayDescriptor last;
    private long takenNanos;

    /** Creates a collector that sends its requests from the given node. */
    TopologyCollector(BarrelP2p node) {
        this(node, TIMEOUT, CACHE_TTL);
    }

    TopologyCollector(BarrelP2p node, Duration timeout, Duration cacheTtl) {
        this.node = node;
        this.timeout = timeout;
        this.cacheTtl = cacheTtl;
    }

    OverlayDescriptor overlay() {
        lock.lock();
        try {
            OverlayDescriptor found = last;
            if (found == null || System.nanoTime() - takenNanos >= cacheTtl.toNanos()) {
                found = collect();
                last = found;
                takenNanos = System.nanoTime();
            }
            return found;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw P2pOperationException.unavailable("interrupted", "The application is stopping.");
        } finally {
            lock.unlock();
        }
    }

    private OverlayDescriptor collect() throws InterruptedException {
        Instant at = Instant.now();
        long deadline = System.nanoTime() + timeout.toNanos();
        List<NodeId> alive = node.roster().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(Member::node)
                .sorted()
                .toList();
        List<NodeId> queried = alive.subList(0, Math.min(alive.size(), OverlayDescriptor.LIMIT));
        Map<NodeId, Response> responses = request(queried, deadline);

        List<OverlayDescriptor.Node> nodes = new ArrayList<>();
        List<OverlayDescriptor.Unanswered> unanswered = new ArrayList<>();
        for (NodeId member : queried) {
            Response outcome = responses.getOrDefault(member, Response.LATE);
            List<Neighbour> neighbours = outcome.neighbours();
            if (neighbours == null) {
                unanswered.add(new OverlayDescriptor.Unanswered(member.value(), outcome.reason()));
            } else {
                nodes.add(OverlayDescriptor.Node.of(member, neighbours));
            }
        }
        return new OverlayDescriptor(at, nodes, unanswered, alive.size());
    }

    /** A member that is missing in the result has not responded in time, or was not queried for lack of time. */
    private Map<NodeId, Response> request(List<NodeId> members, long deadline) throws InterruptedException {
        Map<NodeId, Response> responses = new ConcurrentHashMap<>();
        Semaphore free = new Semaphore(MAX_CONCURRENCY);
        for (NodeId member : members) {
            if (!free.tryAcquire(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                break;
            }
            Duration left = Duration.ofNanos(Math.max(1_000_000, deadline - System.nanoTime()));
            node.neighbours(member, left).whenComplete((neighbours, failure) -> {
                responses.put(member, new Response(neighbours, failure == null ? "" : Response.reasonCode(failure)));
                free.release();
            });
        }
        if (!free.tryAcquire(MAX_CONCURRENCY, deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            logger.atDebug().log("Not every member reported its neighbours within {}", timeout);
        }
        return responses;
    }

    /**
     * The response of a member.
     *
     * @param neighbours null if it did not respond
     * @param reason why it did not respond
     */
    private record Response(@Nullable List<Neighbour> neighbours, String reason) {

        static final Response LATE = new Response(null, MessagingFailure.TIMEOUT.word());

        private static String reasonCode(Throwable failure) {
            Throwable cause = Futures.cause(failure);
            if (cause instanceof MessagingException known) {
                return known.failure().word();
            }
            if (cause instanceof MalformedInputException) {
                return "malformed";
            }
            logger.atError()
                    .setCause(cause)
                    .log("A member could not be asked for its neighbours, so the console draws it without edges");
            return "internal_error";
        }
    }
}
