package io.barrel.p2p.messaging;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The outbound calls in progress. Each ends exactly once: with its reply, a failure, a timeout or a cancellation.
 */
final class Calls {

    private final ExchangeContext context;
    private final Timers timers;
    private final Consumer<Call> abandoned;
    private final Deadlines deadlines = new Deadlines();

    /**
     * Creates it without calls.
     *
     * @param abandoned called with a call that timed out or was cancelled
     */
    Calls(ExchangeContext context, Consumer<Call> abandoned) {
        this.context = context;
        this.timers = context.timers();
        this.abandoned = abandoned;
    }

    int pending() {
        return deadlines.size();
    }

    void begin(Call call, long now) {
        deadlines.add(call, now);
        timers.set(ExchangeTimer.DEADLINES, Deadlines.TICK);
    }

    /** Fails a call that cannot begin. */
    void refuse(Call call, MessagingFailure failure, String detail) {
        if (call.end()) {
            context.emit(new ExchangeOutput.CallFailed(call, failure, detail));
        }
    }

    /** Ends a batch that cannot be sent as a whole; its messages are submitted one by one. */
    void divide(Call run, ByteBuffer payload) {
        if (run.end()) {
            context.emit(new ExchangeOutput.Divide(run, payload));
        }
    }

    void complete(Call call, ByteBuffer reply) {
        if (call.end()) {
            deadlines.remove(call);
            context.emit(new ExchangeOutput.Completed(call, reply));
        }
    }

    void fail(Call call, MessagingFailure failure, String detail) {
        fail(call, failure, detail, "", MessageFrame.NO_PAYLOAD);
    }

    void fail(Call call, MessagingFailure failure, String detail, String error, ByteBuffer payload) {
        if (call.end()) {
            deadlines.remove(call);
            context.emit(new ExchangeOutput.CallFailed(call, failure, detail, error, payload));
        }
    }

    /** Cancels a call. */
    void cancel(Call call) {
        if (call.end()) {
            deadlines.remove(call);
            abandoned.accept(call);
            call.leave();
        }
    }

    /** Fails the calls that have timed out. */
    void advance(long now) {
        deadlines.advance(now, this::late);
        if (!deadlines.isEmpty()) {
            timers.set(ExchangeTimer.DEADLINES, Deadlines.TICK);
        }
    }

    private void late(Call call) {
        if (call.end()) {
            abandoned.accept(call);
            context.emit(new ExchangeOutput.CallFailed(
                    call, MessagingFailure.TIMEOUT, "no answer within " + call.timeoutMillis() + " ms" + circle(call)));
        }
    }

    /** A hint at a possible distributed deadlock, which neither of the two nodes can detect. */
    private static String circle(Call call) {
        Delivery within = call.within();
        return within != null
                        && within.message().wantsReply()
                        && within.message().from().equals(call.to())
                ? ", and a request of that node is being handled here: if it comes from a handler that waits on another thread, or"
                        + " from a node of release 99ba390, each waits for the other"
                : "";
    }
}
