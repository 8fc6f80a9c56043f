package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.spring.boot.internal.stomp.ForwardedMessage.Target;
import io.barrel.p2p.spring.boot.internal.stomp.TypedHeaders.UnsupportedHeaderException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationResult;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.ExecutorChannelInterceptor;

/**
 * Passes what the broker and the handler of user destinations are about to handle to the same handler of the other
 * instances. By then all other interceptors, such as Spring Security's, have accepted it. Thread-safe.
 */
final class MessageForwarder implements ExecutorChannelInterceptor {

    private final SimpleBrokerMessageHandler broker;
    private final UserDestinationMessageHandler userHandler;
    private final ClusterUserRegistry users;
    private final LocalSessions sessions;
    private final List<String> localPrefixes;
    private final Instances instances;
    private final TypedHeaders typed;

    MessageForwarder(
            SimpleBrokerMessageHandler broker,
            UserDestinationMessageHandler userHandler,
            ClusterUserRegistry users,
            LocalSessions sessions,
            List<String> localPrefixes,
            Instances instances,
            TypedHeaders typed) {
        this.typed = typed;
        this.broker = broker;
        this.userHandler = userHandler;
        this.users = users;
        this.sessions = sessions;
        this.localPrefixes = localPrefixes;
        this.instances = instances;
    }

    @Override
    public @Nullable Message<?> beforeHandle(Message<?> message, MessageChannel channel, MessageHandler handler) {
        MessageHeaders headers = message.getHeaders();
        String destination = SimpMessageHeaderAccessor.getDestination(headers);
        if (SimpMessageHeaderAccessor.getMessageType(headers) != SimpMessageType.MESSAGE
                || destination == null
                || hasPrefix(destination, localPrefixes)
                || (channel.equals(broker.getBrokerChannel()) && originalDestination(headers) != null)) {
            return message;
        }
        if (handler instanceof UserDestinationMessageHandler) {
            return forwardToUser(message) ? message : null;
        }
        Collection<String> prefixes = broker.getDestinationPrefixes();
        if (handler instanceof SimpleBrokerMessageHandler && (prefixes.isEmpty() || hasPrefix(destination, prefixes))) {
            forward(Target.BROKER, null, message, destination);
        }
        return message;
    }

    /** The user destination that has been resolved to that of one session; null for any other message. */
    private static @Nullable String originalDestination(MessageHeaders headers) {
        return SimpMessageHeaderAccessor.getFirstNativeHeader(SimpMessageHeaderAccessor.ORIGINAL_DESTINATION, headers);
    }

    /** Returns whether this instance delivers it too: without the target session, Spring would choose all others. */
    private boolean forwardToUser(Message<?> message) {
        UserDestinationResult result = userHandler.getUserDestinationResolver().resolveDestination(message);
        if (result == null || hasPrefix(result.getSubscribeDestination(), localPrefixes)) {
            return true;
        }
        String session = targetSession(message.getHeaders(), result.getUser());
        if (session != null && sessions.contains(session)) {
            return true;
        }
        // The destination that clients subscribe to has no user name, which a problem should not show.
        forward(Target.USER, session, message, result.getSubscribeDestination());
        return session == null;
    }

    /**
     * The only session that may get a message; null for all of the user's. The header can also name the session of
     * another user who sent it, which Spring ignores.
     *
     * @param userName null if the destination names the session
     */
    private @Nullable String targetSession(MessageHeaders headers, @Nullable String userName) {
        String session = SimpMessageHeaderAccessor.getSessionId(headers);
        if (session == null || userName == null) {
            return session;
        }
        SimpUser user = users.getUser(userName);
        if (user != null && user.getSession(session) != null) {
            return session;
        }
        boolean fromClient = SimpMessageHeaderAccessor.getSessionAttributes(headers) != null;
        return fromClient || sessions.contains(session) || users.replication.instanceOf(session) != null
                ? null
                : session;
    }

    private void forward(Target target, @Nullable String session, Message<?> message, String destination) {
        String what = "A message to " + destination;
        encode(what, target, session, message).ifPresent(content -> instances.sendToAll(what, content));
    }

    /** Intercepts {@code clientOutboundChannel} first. Spring then drops the frame here, as it lacks the session. */
    ChannelInterceptor outbound() {
        return new ChannelInterceptor() {
            @Override
            public Message<?> preSend(Message<?> frame, MessageChannel channel) {
                String session = SimpMessageHeaderAccessor.getSessionId(frame.getHeaders());
                NodeId owner =
                        session == null || sessions.contains(session) ? null : users.replication.instanceOf(session);
                if (owner != null && !isLocal(frame.getHeaders())) {
                    String what = "A frame on clientOutboundChannel";
                    encode(what, Target.SESSION, session, frame)
                            .ifPresent(content -> instances.sendTo(owner, what, content));
                }
                return frame;
            }
        };
    }

    /** Judges a frame by the destination that its client sees. One without a destination is not local. */
    private boolean isLocal(MessageHeaders frame) {
        String original = originalDestination(frame);
        String destination = original != null ? original : SimpMessageHeaderAccessor.getDestination(frame);
        return destination != null && hasPrefix(destination, localPrefixes);
    }

    private Optional<Fields> encode(String what, Target target, @Nullable String session, Message<?> message) {
        if (!(message.getPayload() instanceof byte[] payload)) {
            String type = message.getPayload().getClass().getName();
            instances.problems.onRefused(what, "its payload is a " + type, "Send a byte[], or use convertAndSend.");
            return Optional.empty();
        }
        try {
            return Optional.of(ForwardedMessage.encode(target, session, message.getHeaders(), payload));
        } catch (UnsupportedHeaderException e) {
            String fix = "Use text, a number, a boolean, a UUID, an enum or a collection of those.";
            instances.problems.onRefused(what, String.valueOf(e.getMessage()), fix);
            return Optional.empty();
        }
    }

    /** Handles a message of another instance. It bypasses the inbound channels, so it is not forwarded again. */
    void deliver(ByteBuffer content) {
        try {
            deliver(ForwardedMessage.decode(content, typed));
        } catch (UnsupportedHeaderException e) {
            instances.problems.onUnreadable(e.getMessage() + " that this instance lacks");
        }
    }

    private void deliver(ForwardedMessage forwarded) {
        String session =
                SimpMessageHeaderAccessor.getSessionId(forwarded.message().getHeaders());
        if (session == null || sessions.contains(session)) {
            switch (forwarded.target()) {
                case BROKER -> broker.handleMessage(forwarded.message());
                case USER -> userHandler.handleMessage(forwarded.message());
                case SESSION -> broker.getClientOutboundChannel().send(forwarded.message());
            }
        }
    }

    private static boolean hasPrefix(String destination, Collection<String> prefixes) {
        return prefixes.stream().anyMatch(destination::startsWith);
    }
}
