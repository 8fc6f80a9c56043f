package io.barrel.p2p.stream;

import org.jspecify.annotations.Nullable;

/**
 * The reply to the request to open a stream.
 *
 * @param refusal why there is none; null if it is accepted
 * @param window the receive window of its sender, in bytes
 */
record OpeningReply(@Nullable StreamFailure refusal, int window) {

    static OpeningReply refused(StreamFailure refusal) {
        return new OpeningReply(refusal, 0);
    }
}
