package io.barrel.p2p.sample;

import io.barrel.p2p.gossip.Lagged;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * The last messages that were posted on any node while this one ran. Posting broadcasts a message. This node receives
 * its own messages in the same way as those of others.
 */
@Component
class MessageBoard {

    static final int CAPACITY = 100;
    static final int LONGEST = 500;

    private static final String TOPIC = "message-board";
    private static final Logger logger = LoggerFactory.getLogger(MessageBoard.class);

    private final P2pTemplate template;
    private final Pictures pictures;
    private final EventFeed feed;
    private final Deque<Message> messages = new ArrayDeque<>(CAPACITY);

    MessageBoard(P2pTemplate template, Pictures pictures, EventFeed feed) {
        this.template = template;
        this.pictures = pictures;
        this.feed = feed;
    }

    /** Posts a message without a picture. */
    CompletionStage<Void> post(String text) {
        return post(text, null);
    }

    /**
     * Posts a message.
     *
     * @param picture one that this node has; null for none
     * @return completes when it was sent to the neighbours, or fails as {@link P2pTemplate#publish} does
     * @throws IllegalArgumentException if it is blank, over {@value #LONGEST} characters, or its picture is not here
     */
    CompletionStage<Void> post(String text, @Nullable UUID picture) {
        if (picture != null && !pictures.has(picture)) {
            throw new IllegalArgumentException("this node does not have the picture");
        }
        return template.publish(TOPIC, new Post(text, Instant.now(), picture));
    }

    /** Shows a message once its picture is here. */
    @P2pListener(topic = TOPIC)
    void on(Post post, NodeId origin) {
        if (post.picture() != null) {
            pictures.fetch(post.picture(), origin);
        }
        synchronized (messages) {
            if (messages.size() == CAPACITY) {
                messages.removeFirst();
            }
            messages.addLast(new Message(origin.value(), post.at(), post.text(), post.picture()));
        }
        feed.touch();
    }

    @P2pListener(topic = TOPIC)
    void on(Lagged lagged) {
        logger.warn("Messages arrived too fast for this board, which has missed {}", lagged.missed());
    }

    /** The messages, oldest first. */
    List<Message> messages() {
        synchronized (messages) {
            return List.copyOf(messages);
        }
    }

    /** The payload of a broadcast. It is checked here, because posts of other nodes use this constructor, too. */
    record Post(String text, Instant at, @Nullable UUID picture) {

        Post {
            Objects.requireNonNull(text, "text");
            Objects.requireNonNull(at, "at");
            if (text.isBlank() || text.length() > LONGEST) {
                throw new IllegalArgumentException("a message has 1 to " + LONGEST + " characters and is not blank");
            }
        }
    }
}
