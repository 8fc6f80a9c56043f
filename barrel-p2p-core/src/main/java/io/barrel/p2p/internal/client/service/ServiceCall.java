package io.barrel.p2p.internal.client.service;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.HandoffFuture;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.state.service.ServiceNames;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A service call with failover: tries the instances in turn, while none may have handled it and time is left.
 *
 * <p>The caller makes the first attempt, and the thread that sees one fail makes the next, so one thread at a time uses
 * the plain fields. Any thread may cancel the current attempt, which is volatile.
 */
final class ServiceCall {

    /** How many instances are tried. If none of them handled the call, the reason is probably elsewhere. */
    static final int MAX_TRIES = 10;

    /** Failures after which no other instance is tried: another one would fail as well, or the call was answered. */
    private static final Set<MessagingFailure> FINAL =
            EnumSet.of(MessagingFailure.TOO_LARGE, MessagingFailure.REMOTE_ERROR, MessagingFailure.STOPPED);

    /** Release 9 also reports a refused payload if the handler has run, and could not read the reply to a request. */
    private static final String UNREADABLE_REPLY = "the reply cannot be deserialized as ";

    private final Messaging messaging;
    private final List<ServiceInstance> untried;
    private final ByteBuffer payload;
    private final Map<String, String> context;
    private final InstanceChoice choice;
    private final boolean idempotent;
    private final LongSupplier nanos;
    private final long deadlineNanos;
    private final HandoffFuture<ByteBuffer> result;
    private int tries;

    private volatile @Nullable Attempt current;

    /**
     * A request that is in progress.
     *
     * @param last whether no other instance will be tried after it
     */
    private record Attempt(NodeId node, CompletionStage<ByteBuffer> request, boolean last) {

        void cancel() {
            request.toCompletableFuture().cancel(true);
        }
    }

    /**
     * A call.
     *
     * @param idempotent whether it is safe to handle the call twice
     * @param nanos a clock that never goes back
     */
    ServiceCall(
            Messaging messaging,
            List<ServiceInstance> instances,
            ByteBuffer payload,
            Map<String, String> context,
            Duration timeout,
            InstanceChoice choice,
            boolean idempotent,
            LongSupplier nanos) {
        this.messaging = messaging;
        this.untried = new ArrayList<>(instances);
        this.payload = payload;
        this.context = context;
        this.choice = choice;
        this.idempotent = idempotent;
        this.nanos = nanos;
        // One stage propagates a cancellation, and the registry adds one to an idempotent call.
        this.result = new HandoffFuture<>(idempotent ? 2 : 1);
        this.deadlineNanos = nanos.getAsLong() + timeout.toNanos();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task does not fail
    CompletableFuture<ByteBuffer> start() {
        result.whenComplete((reply, failure) -> propagateCancel());
        attempt();
        return result;
    }

    private void propagateCancel() {
        Attempt attempt = current;
        if (result.isCancelled() && attempt != null) {
            attempt.cancel();
        }
    }

    /** A node may be gone. Confirming that takes seconds, and an idempotent call does not wait for it. Any thread. */
    void onSuspected(NodeId node, Executor failovers) {
        Attempt attempt = current;
        if (idempotent && attempt != null && attempt.node().equals(node) && !attempt.last()) {
            Tasks.executeOrDrop(failovers, attempt::cancel);
        }
    }

    private void attempt() {
        ServiceInstance instance = choice.choose(List.copyOf(untried));
        untried.remove(instance);
        tries++;
        Duration remaining = Duration.ofNanos(Math.max(1_000_000, deadlineNanos - nanos.getAsLong()));
        CompletionStage<ByteBuffer> request = messaging.request(
                instance.node(), ServiceNames.address(instance.service()), payload, context, remaining);
        current = new Attempt(instance.node(), request, untried.isEmpty() || tries == MAX_TRIES);
        propagateCancel();
        HandoffFuture.link(request, result);
        request.whenComplete((reply, failure) -> {
            if (failure == null) {
                result.complete(reply);
                return;
            }
            if (isRefusal(failure)) {
                // In a rolling update, only the last of many instances may be able to read the call.
                tries--;
            }
            if (canRetry(failure)) {
                retry();
            } else if (failure instanceof CancellationException) {
                // This call has cancelled the request to fail over, and its time has run out since.
                String text = "The call of the service " + instance.service() + " on " + instance.node()
                        + " failed: that node is suspected, and no time is left to try another; it may have been handled";
                result.completeExceptionally(new MessagingException(
                        MessagingFailure.TIMEOUT,
                        instance.node(),
                        ServiceNames.address(instance.service()),
                        text,
                        true));
            } else {
                result.completeExceptionally(failure);
            }
        });
    }

    /** If the choice of the caller throws, the call fails with that. */
    private void retry() {
        ApplicationCode.run(this::attempt, result::completeExceptionally);
    }

    private boolean canRetry(Throwable failure) {
        return isRetryable(failure)
                && !untried.isEmpty()
                && tries < MAX_TRIES
                && !result.isDone()
                && nanos.getAsLong() < deadlineNanos;
    }

    /** Whether an instance could not read the call, and so did nothing. */
    private static boolean isRefusal(Throwable failure) {
        return failure instanceof RemoteErrorException remote
                && remote.isPayloadRefused()
                && !String.valueOf(remote.getMessage()).contains(UNREADABLE_REPLY);
    }

    private boolean isRetryable(Throwable failure) {
        if (isRefusal(failure)) {
            return true;
        }
        if (failure instanceof MessagingException messagingFailure) {
            return !FINAL.contains(messagingFailure.failure())
                    && (idempotent || !messagingFailure.mayHaveBeenHandled());
        }
        // This call cancelled the request itself, because the instance is suspected.
        return failure instanceof CancellationException && idempotent;
    }
}
