package io.barrel.p2p.spring.boot.internal.stomp;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.MimeType;

/**
 * A message as another instance receives it: without the principal, session attributes and other Java headers.
 *
 * @param toUser whether it is for the handler of user destinations, and not for the broker
 * @param message has a session id only if no other session may get it
 */
record ForwardedMessage(boolean toUser, Message<byte[]> message) {

    private static final String USER = "user";
    private static final String BROKER = "broker";

    static Fields encode(boolean toUser, @Nullable String session, MessageHeaders headers, byte[] payload) {
        Fields nativeHeaders = new Fields();
        if (headers.get(SimpMessageHeaderAccessor.NATIVE_HEADERS) instanceof Map<?, ?> all) {
            all.forEach((name, values) -> ((List<?>) values)
                    .forEach(value -> nativeHeaders.add(name.toString()).add(String.valueOf(value))));
        }
        return new Fields()
                .add(toUser ? USER : BROKER)
                .add(Objects.requireNonNull(SimpMessageHeaderAccessor.getDestination(headers)))
                .add(Objects.toString(session, ""))
                .add(Objects.toString(headers.get(MessageHeaders.CONTENT_TYPE), ""))
                .add(nativeHeaders)
                .add(payload);
    }

    static ForwardedMessage decode(ByteBuffer in) {
        boolean toUser = Fields.readText(in).equals(USER);
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
        headers.setDestination(Fields.readText(in));
        String session = Fields.readText(in);
        headers.setSessionId(session.isEmpty() ? null : session);
        String contentType = Fields.readText(in);
        if (!contentType.isEmpty()) {
            headers.setContentType(MimeType.valueOf(contentType));
        }
        for (ByteBuffer pairs = Fields.read(in); pairs.hasRemaining(); ) {
            headers.addNativeHeader(Fields.readText(pairs), Fields.readText(pairs));
        }
        return new ForwardedMessage(
                toUser, MessageBuilder.createMessage(Fields.readBytes(in), headers.getMessageHeaders()));
    }
}
