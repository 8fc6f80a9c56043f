package io.barrel.p2p.spring.boot.messaging;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.NodeFuture;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

/**
 * Sends a request to each of several members, with a limited number in progress at the same time. The caller and the
 * threads that complete the requests share concurrent collections. The atomic {@code due} lets one of them send at a
 * time.
 */
final class ScatterGather<T> {

    /** Each request may need its own link, and its reply may have 1 MB. */
    static final int MAX_IN_FLIGHT = 64;

    private final String address;
    private final BiFunction<NodeId, Duration, CompletableFuture<T>> request;
    private final Duration timeout;
    private final long deadlineNanos;
    private final Queue<NodeId> left;
    private final AtomicInteger pending;
    private final AtomicInteger due = new AtomicInteger();
    private final Map<NodeId, CompletableFuture<T>> inFlight = new ConcurrentHashMap<>();
    private final Queue<MemberReply<T>> replies = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<List<MemberReply<T>>> result = new NodeFuture<>();

    /**
     * Creates a scatter-gather request.
     *
     * @param request sends the request to one member, within the given time
     * @param timeout how long all may take together
     */
    ScatterGather(
            String address,
            Collection<NodeId> members,
            Duration timeout,
            BiFunction<NodeId, Duration, CompletableFuture<T>> request) {
        this.address = address;
        this.request = request;
        this.timeout = timeout;
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
        this.left = new ConcurrentLinkedQueue<>(members);
        this.pending = new AtomicInteger(members.size());
    }

    /** Sends the requests. Completes with the result of each, by name. */
    @SuppressWarnings("FutureReturnValueIgnored") // cancelling does not fail
    CompletableFuture<List<MemberReply<T>>> start() {
        if (left.isEmpty()) {
            result.complete(List.of());
            return result;
        }
        result.whenComplete((all, failure) -> {
            if (result.isCancelled()) {
                left.clear();
                inFlight.values().forEach(requested -> requested.cancel(true));
            }
        });
        for (int i = 0; i < MAX_IN_FLIGHT; i++) {
            sendNext();
        }
        return result;
    }

    /** In a loop, rather than in the last request's callback: requests that fail at once could overflow the stack. */
    private void sendNext() {
        if (due.getAndIncrement() > 0) {
            return;
        }
        do {
            NodeId node = left.poll();
            if (node != null) {
                send(node);
            }
        } while (due.decrementAndGet() > 0);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback does not fail
    private void send(NodeId node) {
        CompletableFuture<T> requested = request(node);
        inFlight.put(node, requested);
        if (result.isCancelled()) {
            requested.cancel(true);
        }
        requested.whenComplete((value, failure) -> {
            inFlight.remove(node, requested);
            replies.add(new MemberReply<>(node, value, failure));
            if (pending.decrementAndGet() == 0) {
                result.complete(replies.stream()
                        .sorted(Comparator.comparing(MemberReply::node))
                        .toList());
            } else {
                sendNext();
            }
        });
    }

    private CompletableFuture<T> request(NodeId node) {
        long remaining = (deadlineNanos - System.nanoTime()) / 1_000_000;
        if (remaining > 0) {
            // A failure is not thrown, so that the other members are still queried.
            return ApplicationCode.call(
                    () -> request.apply(node, Duration.ofMillis(remaining)), CompletableFuture::failedFuture);
        }
        return CompletableFuture.failedFuture(new MessagingException(
                MessagingFailure.TIMEOUT,
                node,
                address,
                "The request to " + address + " of " + node + " was not sent: the " + timeout.toMillis()
                        + " ms for all members had elapsed while it was queued; use a longer timeout"));
    }
}
