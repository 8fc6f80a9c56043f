package io.barrel.p2p.internal.protocol.rpc;

import io.barrel.p2p.messaging.MessagingFailure;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The outbound calls in progress. Each ends exactly once: with its reply, a failure, a timeout or a cancellation.
 */
final class PendingCalls {

    private final ExchangeContext context;
    private final Consumer<OutboundCall> abandoned;
    private final DeadlineWheel deadlines = new DeadlineWheel();
    private long wakeAt = Long.MAX_VALUE;

    /**
     * Creates a table without calls.
     *
     * @param abandoned called with a call that timed out or was cancelled
     */
    PendingCalls(ExchangeContext context, Consumer<OutboundCall> abandoned) {
        this.context = context;
        this.abandoned = abandoned;
    }

    int pending() {
        return deadlines.size();
    }

    void register(OutboundCall call, long now) {
        deadlines.add(call, now);
        wakeBy(DeadlineWheel.expiry(call), now);
    }

    /** The timer stays when a call ends, so calls with the same timeout set it once in that time. */
    private void wakeBy(long time, long now) {
        if (time < wakeAt) {
            wakeAt = time;
            context.effects().schedule(ExchangeTimer.DEADLINES, time - now);
        }
    }

    /** Fails a call that cannot begin. */
    void reject(OutboundCall call, MessagingFailure failure, String detail) {
        if (call.markDone()) {
            context.emit(new ExchangeOutput.CallFailed(call, failure, detail));
        }
    }

    /** Ends a batch that cannot be sent as a whole; its messages are submitted one by one. */
    void splitBatch(OutboundCall batch, ByteBuffer payload) {
        if (batch.markDone()) {
            context.emit(new ExchangeOutput.SplitBatch(batch, payload));
        }
    }

    void complete(OutboundCall call, ByteBuffer reply) {
        if (call.markDone()) {
            deadlines.remove(call);
            context.emit(new ExchangeOutput.Completed(call, reply));
        }
    }

    void fail(OutboundCall call, MessagingFailure failure, String detail) {
        fail(call, failure, detail, "", MessageFrame.NO_PAYLOAD);
    }

    void fail(OutboundCall call, MessagingFailure failure, String detail, String error, ByteBuffer payload) {
        if (call.markDone()) {
            deadlines.remove(call);
            context.emit(new ExchangeOutput.CallFailed(call, failure, detail, error, payload));
        }
    }

    /** Cancels a call. */
    void cancel(OutboundCall call) {
        if (call.markDone()) {
            deadlines.remove(call);
            abandoned.accept(call);
            call.clearParent();
        }
    }

    /** Fails the calls that have timed out. */
    void expire(long now) {
        wakeAt = Long.MAX_VALUE;
        deadlines.advance(now, this::onTimeout);
        if (!deadlines.isEmpty()) {
            wakeBy(deadlines.nextExpiry(), now);
        }
    }

    private void onTimeout(OutboundCall call) {
        if (call.markDone()) {
            abandoned.accept(call);
            context.emit(new ExchangeOutput.CallFailed(
                    call,
                    MessagingFailure.TIMEOUT,
                    "no answer within " + call.timeoutMillis() + " ms" + deadlockHint(call)));
        }
    }

    /** A hint at a possible distributed deadlock, which neither of the two nodes can detect. */
    private static String deadlockHint(OutboundCall call) {
        Delivery parent = call.parent();
        return parent != null
                        && parent.message().wantsReply()
                        && parent.message().from().equals(call.to())
                ? ", and a request of that node is being handled here: if it comes from a handler that waits"
                        + " on another thread, the two are deadlocked"
                : "";
    }
}
