package io.barrel.p2p.sample;

import io.barrel.p2p.BarrelP2p;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/** The board as JSON, and its events as a stream. */
@RestController
@RequestMapping("/api")
final class BoardController {

    private final BarrelP2p node;
    private final Reports reports;
    private final Features features;
    private final ReminderBoard reminders;
    private final MessageBoard messages;
    private final EventFeed feed;
    private final EventStreams streams;

    BoardController(
            BarrelP2p node,
            Reports reports,
            Features features,
            ReminderBoard reminders,
            MessageBoard messages,
            EventFeed feed,
            EventStreams streams) {
        this.node = node;
        this.reports = reports;
        this.features = features;
        this.reminders = reminders;
        this.messages = messages;
        this.feed = feed;
        this.streams = streams;
    }

    @GetMapping(path = "/board", produces = MediaType.APPLICATION_JSON_VALUE)
    Board board() {
        return Board.of(
                node, reports.last(), features.isSale(), reminders.waiting(), messages.messages(), feed.recent());
    }

    /**
     * Streams new events, and a {@code changed} when other data of the board has changed. A reconnecting browser also
     * gets the events it missed. If its last number is from before a node restart, it gets all kept events.
     */
    @GetMapping(path = "/events", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    SseEmitter events(@RequestHeader(name = "Last-Event-ID", required = false) @Nullable Long lastEventId) {
        long last = feed.last();
        if (lastEventId == null) {
            return streams.open(last);
        }
        return streams.open(lastEventId <= last ? lastEventId : 0);
    }
}
