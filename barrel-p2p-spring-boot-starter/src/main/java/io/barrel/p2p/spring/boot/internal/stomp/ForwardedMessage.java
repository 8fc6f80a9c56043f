package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.spring.boot.internal.stomp.TypedHeaders.UnsupportedHeaderException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.MimeType;

/**
 * A message as another instance receives it: without the principal, the session attributes and Spring's other headers.
 *
 * @param message has a session id only if no other session may get it
 */
record ForwardedMessage(Target target, Message<byte[]> message) {

    /** What handles it there. The names in lower case travel. */
    enum Target {
        BROKER,
        /** The handler of user destinations. */
        USER,
        /** The {@code clientOutboundChannel}. */
        SESSION
    }

    /** The headers of Spring from which it makes the frame for a session. */
    private static final Set<String> OF_A_FRAME = Set.of(
            SimpMessageHeaderAccessor.MESSAGE_TYPE_HEADER,
            SimpMessageHeaderAccessor.SUBSCRIPTION_ID_HEADER,
            "stompCommand");

    private static final int FIELDS_BEFORE_HEADERS = 6;

    static Fields encode(Target target, @Nullable String session, MessageHeaders headers, byte[] payload)
            throws UnsupportedHeaderException {
        Fields nativeHeaders = new Fields();
        if (headers.get(SimpMessageHeaderAccessor.NATIVE_HEADERS) instanceof Map<?, ?> all) {
            all.forEach((name, values) -> ((List<?>) values)
                    .forEach(value -> nativeHeaders.add(name.toString()).add(String.valueOf(value))));
        }
        return new Fields()
                .add(target.name().toLowerCase(Locale.ROOT))
                .add(Objects.toString(SimpMessageHeaderAccessor.getDestination(headers), ""))
                .add(Objects.toString(session, ""))
                .add(Objects.toString(headers.get(MessageHeaders.CONTENT_TYPE), ""))
                .add(nativeHeaders)
                .add(payload)
                .add(TypedHeaders.write(headers, target == Target.SESSION ? OF_A_FRAME : Set.of()));
    }

    /** Whether a header of an encoded message holds a {@link java.util.UUID}. */
    static boolean hasUuid(ByteBuffer in) {
        Fields.skip(in, FIELDS_BEFORE_HEADERS);
        return TypedHeaders.hasUuid(Fields.read(in));
    }

    static ForwardedMessage decode(ByteBuffer in, TypedHeaders typed) throws UnsupportedHeaderException {
        Target target = Target.valueOf(Fields.readText(in).toUpperCase(Locale.ROOT));
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
        String destination = Fields.readText(in);
        headers.setDestination(destination.isEmpty() ? null : destination);
        String session = Fields.readText(in);
        headers.setSessionId(session.isEmpty() ? null : session);
        String contentType = Fields.readText(in);
        if (!contentType.isEmpty()) {
            headers.setContentType(MimeType.valueOf(contentType));
        }
        for (ByteBuffer pairs = Fields.read(in); pairs.hasRemaining(); ) {
            headers.addNativeHeader(Fields.readText(pairs), Fields.readText(pairs));
        }
        byte[] payload = Fields.readBytes(in);
        typed.read(Fields.read(in), headers::setHeader);
        return new ForwardedMessage(target, MessageBuilder.createMessage(payload, headers.getMessageHeaders()));
    }
}
