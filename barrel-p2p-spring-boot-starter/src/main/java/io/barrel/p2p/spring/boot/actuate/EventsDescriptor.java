package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.schedule.ReminderFailed;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The last events of the node.
 *
 * @param events the last 200, newest first; if there were more, the oldest of the most frequent type are missing
 * @param total how many there were since the application started
 */
record EventsDescriptor(List<Event> events, long total) implements OperationResponseBody {

    /**
     * An event.
     *
     * @param sequence its number since the application started, from 1
     * @param at when it was delivered to this node's application
     * @param type its name, such as {@code peer_down}
     * @param node the node it is about; null if it is this one, or unknown
     * @param reason why, such as {@code nodedown}; null if it has none
     * @param text the same as a sentence
     */
    public record Event(
            long sequence,
            Instant at,
            String type,
            @Nullable String node,
            @Nullable String reason,
            String text) {

        static Event of(long sequence, Instant at, NodeEvent event, boolean seesData) {
            if (!seesData && event instanceof ReminderFailed failed) {
                // Its error may quote the name too.
                String text = "a reminder of the topic " + failed.topic() + " was given up";
                return new Event(sequence, at, event.word(), failed.node().value(), null, text);
            }
            return new Event(
                    sequence,
                    at,
                    event.word(),
                    Optional.ofNullable(event.subject()).map(NodeId::value).orElse(null),
                    event.cause(),
                    event.text());
        }
    }
}
