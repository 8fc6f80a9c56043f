package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.stream.StreamStatus;
import java.time.Instant;
import java.util.List;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The open streams.
 *
 * @param streams the newest {@value #LIMIT}
 * @param total how many there are
 */
record StreamsDescriptor(List<Stream> streams, int total) implements OperationResponseBody {

    private static final int LIMIT = 1000;

    static StreamsDescriptor of(List<StreamStatus> streams) {
        return new StreamsDescriptor(
                streams.stream().limit(LIMIT).map(Stream::of).toList(), streams.size());
    }

    /**
     * An open stream.
     *
     * @param node the node at the other end
     * @param tag what it is for
     * @param openedHere whether this node opened it
     * @param since when it was opened
     * @param written bytes that the application of this node has written
     * @param confirmed how many of them the other application is known to have read
     * @param arrived bytes that have arrived here
     */
    public record Stream(
            String node, String tag, boolean openedHere, Instant since, long written, long confirmed, long arrived) {

        static Stream of(StreamStatus status) {
            return new Stream(
                    status.node().value(),
                    status.tag(),
                    status.openedHere(),
                    status.since(),
                    status.written(),
                    status.confirmed(),
                    status.arrived());
        }
    }
}
