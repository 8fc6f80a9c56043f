package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.stream.StreamFailure;
import org.jspecify.annotations.Nullable;

/**
 * The reply to the request to open a stream.
 *
 * @param refusal why there is none; null if it is accepted
 * @param window the receive window of its sender, in bytes
 */
public record StreamOpenReply(@Nullable StreamFailure refusal, int window) {

    public static StreamOpenReply refused(StreamFailure refusal) {
        return new StreamOpenReply(refusal, 0);
    }
}
