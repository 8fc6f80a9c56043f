package io.barrel.p2p.spring.boot.internal.stomp;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.Lifecycle;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.MessageBuilder;

/**
 * The STOMP sessions of this instance, also anonymous ones. Intercepts the inbound channel first. Any thread may call
 * it; the ids are in a concurrent set.
 */
final class LocalSessions implements ChannelInterceptor {

    private final Set<String> ids = ConcurrentHashMap.newKeySet();
    private final Lifecycle webSockets;
    private volatile boolean refusing;

    /** Each stop of {@code webSockets} closes its sessions with the status "going away". */
    LocalSessions(Lifecycle webSockets) {
        this.webSockets = webSockets;
    }

    boolean contains(String id) {
        return ids.contains(id);
    }

    void accept() {
        refusing = false;
    }

    /** Closes all sessions, and those that connect later. */
    void refuse() {
        refusing = true;
        webSockets.stop();
    }

    /** Ends all sessions with an ERROR frame, as the broker does after missed heartbeats. */
    void disconnectFrom(MessageHandler broker) {
        for (String id : List.copyOf(ids)) {
            SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.DISCONNECT);
            headers.setSessionId(id);
            broker.handleMessage(MessageBuilder.createMessage(new byte[0], headers.getMessageHeaders()));
        }
    }

    @Override
    public @Nullable Message<?> preSend(Message<?> message, MessageChannel channel) {
        SimpMessageType type = SimpMessageHeaderAccessor.getMessageType(message.getHeaders());
        String id = SimpMessageHeaderAccessor.getSessionId(message.getHeaders());
        if (id != null && type == SimpMessageType.CONNECT) {
            if (refusing) {
                webSockets.stop();
                return null;
            }
            ids.add(id);
        } else if (id != null && type == SimpMessageType.DISCONNECT) {
            ids.remove(id);
        }
        return message;
    }
}
