package io.barrel.p2p.internal.protocol.stream;

import io.barrel.p2p.stream.StreamException;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.wire.NodeId;

/**
 * How a stream was aborted.
 *
 * @param code of the application, for {@link StreamFailure#RESET}
 * @param byPeer whether the peer ended it
 */
public record StreamAbort(StreamFailure failure, int code, boolean byPeer) {

    /** What the application gets. */
    public StreamException exception(NodeId node, String tag, long confirmedBytes) {
        String who = byPeer ? "that node" : "this node";
        String detail = switch (failure) {
            case RESET -> who + " reset it with code " + code;
            case IDLE -> "no data was sent or received for longer than its idle timeout";
            case EXPIRED -> "it lasted longer than its lifetime";
            case LOST -> "that node has ended or cannot be reached any more";
            case STOPPED -> who + " stops";
            case OVERLOADED ->
                "the application wrote without waiting: wait for the CompletionStage of the previous write";
            case UNREACHABLE, UNSUPPORTED, NO_HANDLER, REFUSED, TIMEOUT -> failure.word();
        };
        return new StreamException(
                failure,
                node,
                tag,
                code,
                confirmedBytes,
                "The stream " + tag + " with " + node + " ended early: " + detail
                        + "; its application has read at least " + confirmedBytes + " bytes");
    }
}
