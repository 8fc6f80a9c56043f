package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.framing.PooledBuffer;
import io.barrel.p2p.internal.protocol.rpc.Delivery;
import io.barrel.p2p.internal.protocol.rpc.ExchangeOutput;
import io.barrel.p2p.internal.protocol.rpc.OutboundCall;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An outbound message of the application, or a batch of them, whose result it awaits. */
abstract class ApplicationCall extends OutboundCall {

    ApplicationCall(
            NodeId to,
            String address,
            ByteBuffer payload,
            Map<String, String> context,
            boolean wantsReply,
            long timeoutMillis,
            @Nullable Delivery within) {
        super(to, address, payload, context, wantsReply, timeoutMillis, within);
    }

    ApplicationCall(
            NodeId to,
            String address,
            ByteBuffer payload,
            @Nullable PooledBuffer pooled,
            int messages,
            long timeoutMillis) {
        super(to, address, payload, pooled, messages, timeoutMillis);
    }

    /** The message has arrived, or its reply has. On the loop. */
    abstract void complete(ByteBuffer reply);

    /** The message has failed. On the loop. */
    abstract void fail(ExchangeOutput.CallFailed failed);

    /** Fails it without an answer of the other node. */
    final void fail(MessagingFailure failure, String detail) {
        fail(new ExchangeOutput.CallFailed(this, failure, detail));
    }

    /** What the application gets for a failure without an answer of the other node. */
    final MessagingException exception(MessagingFailure failure, String detail) {
        return exception(new ExchangeOutput.CallFailed(this, failure, detail));
    }

    /** What the application gets for a failure. */
    final MessagingException exception(ExchangeOutput.CallFailed failed) {
        MessagingFailure failure = failed.failure();
        String advice = switch (failure) {
            case UNKNOWN_NODE -> "; Roster lists the members";
            case UNREACHABLE ->
                wasSent()
                        ? "; it may have been handled: retry only if the handler is idempotent"
                        : "; it was not handled: try again later, or elsewhere";
            case TIMEOUT ->
                wasSent()
                        ? "; it may have been handled: retry only if the handler is idempotent, or allow more time."
                                + " One node's calls to an ordered handler run one at a time"
                        : "; it was not handled: try again later, or elsewhere, or allow more time";
            case REJECTED -> "; it was not handled: try again later, or elsewhere";
            case TOO_LARGE -> "; send larger content in parts";
            case NO_HANDLER -> "; register a handler there, or send it to a node that has one";
            case REMOTE_ERROR -> "; see the log of that node";
            case OVERLOADED, STOPPED -> "";
        };
        String text = "The " + this + " failed: " + failed.detail() + advice;
        if (failure == MessagingFailure.REMOTE_ERROR) {
            return new RemoteErrorException(to(), address(), text, failed.error(), failed.payload());
        }
        return wasSent()
                ? new MessagingException(failure, to(), address(), text)
                : new MessagingException(failure, to(), address(), text, false);
    }
}
