package io.barrel.p2p.delivery;

import io.barrel.p2p.loop.Handling;
import io.barrel.p2p.loop.Request;
import io.barrel.p2p.messaging.ExchangeInput;
import io.barrel.p2p.messaging.ExchangeOutput;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message of the application, and the request that waits for its result. */
final class MessageCall extends ApplicationCall implements Request.Task<ByteBuffer> {

    private final ApplicationMessages messages;
    private final long startNanos = System.nanoTime();
    private @Nullable Request<ByteBuffer> request;

    /** A message that the current thread sends, possibly for the handler of another. */
    MessageCall(
            ApplicationMessages messages,
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis) {
        super(to, address, payload, context, wantsReply, timeoutMillis, Handling.current());
        this.messages = messages;
    }

    @Override
    public void admitted() {
        copyPayload(messages.pool());
    }

    @Override
    public void begin(Request<ByteBuffer> begun) {
        request = begun;
        messages.feed(new ExchangeInput.Submit(this));
    }

    @Override
    public boolean isDetached() {
        return !wantsReply();
    }

    @Override
    public void cancelled() {
        messages.feed(new ExchangeInput.Cancel(this));
    }

    @Override
    void complete(ByteBuffer reply) {
        messages.count(wantsReply(), null, nanos());
        Request<ByteBuffer> waiting = forget();
        if (waiting != null && wantsReply()) {
            messages.pass(reply, waiting);
        } else if (waiting != null) {
            waiting.complete(null);
        }
    }

    @Override
    void fail(ExchangeOutput.CallFailed failed) {
        messages.count(wantsReply(), failed.failure(), nanos());
        Request<ByteBuffer> waiting = forget();
        if (waiting != null) {
            waiting.fail(exception(failed));
        }
    }

    /** This call may be kept until the other node has finished with earlier ones, but not with its reply. */
    private @Nullable Request<ByteBuffer> forget() {
        leave();
        Request<ByteBuffer> waiting = request;
        request = null;
        return waiting;
    }

    @Override
    public Exception refused(String limit) {
        return exception(MessagingFailure.OVERLOADED, limit + ": send more slowly");
    }

    @Override
    public Exception stopped() {
        messages.count(wantsReply(), MessagingFailure.STOPPED, nanos());
        return exception(MessagingFailure.STOPPED, "this node does not run");
    }

    private long nanos() {
        return System.nanoTime() - startNanos;
    }
}
