package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import io.barrel.p2p.spring.boot.internal.stomp.ForwardedMessage.Target;
import io.barrel.p2p.wire.MalformedInputException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.util.MimeTypeUtils;

class ForwardedMessageTests {

    private final StompProblems problems = mock(StompProblems.class);
    private final TypedHeaders typed = new TypedHeaders(getClass().getClassLoader(), problems);

    enum Audience {
        STAFF {},
        PUBLIC
    }

    static Stream<Object> travelling() {
        return Stream.of(
                " staff ",
                "",
                ' ',
                true,
                (byte) 1,
                (short) 2,
                3,
                4L,
                0.1f,
                Double.NaN,
                BigInteger.TEN.pow(30),
                new BigDecimal("1.50"),
                Audience.STAFF,
                List.of(),
                List.of("a", 1, Audience.PUBLIC),
                Set.of(7L));
    }

    static Stream<Object> staying() {
        return Stream.of(
                Instant.EPOCH,
                new byte[1],
                Map.of("a", "b"),
                List.of(List.of()),
                Arrays.asList("a", null),
                new AtomicLong());
    }

    private ByteBuffer encoded(Object header) {
        return ForwardedMessage.encode(
                        Target.BROKER, null, new MessageHeaders(Map.of("audience", header)), new byte[0], typed)
                .toBuffer();
    }

    private MessageHeaders headersOf(ByteBuffer encoded) {
        return ForwardedMessage.decode(encoded, typed).message().getHeaders();
    }

    @ParameterizedTest
    @MethodSource
    void travelling(Object header) {
        assertThat(headersOf(encoded(header)).get("audience")).isEqualTo(header);
        verifyNoInteractions(problems);
    }

    @ParameterizedTest
    @MethodSource
    void staying(Object header) {
        assertThat(headersOf(encoded(header))).doesNotContainKey("audience");
        verify(problems).onHeaderStays(eq("audience"), any());
    }

    @Test
    void unknownEnumArrivesAsItsName() {
        TypedHeaders olderRelease = new TypedHeaders(new FilteredClassLoader(Audience.class), problems);

        assertThat(ForwardedMessage.decode(encoded(Audience.STAFF), olderRelease)
                        .message()
                        .getHeaders())
                .containsEntry("audience", "STAFF");
        verify(problems).onHeaderUnknown("audience");
    }

    private ByteBuffer encoded() {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
        headers.setDestination("/topic/café");
        headers.setHeader(MessageHeaders.CONTENT_TYPE, "image/png");
        headers.addNativeHeader("tag", "a:b\n");
        headers.addNativeHeader("tag", "");
        headers.setUser(() -> "secret");
        headers.setSessionId("secret");
        headers.setSessionAttributes(Map.of("token", "secret"));
        return ForwardedMessage.encode(Target.BROKER, null, headers.getMessageHeaders(), new byte[] {0, -1}, typed)
                .toBuffer();
    }

    @Test
    void frameTravelsWithoutItsSender() {
        Message<byte[]> message = ForwardedMessage.decode(encoded(), typed).message();

        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(message);
        assertThat(message.getPayload()).containsExactly(0, -1);
        assertThat(headers.getDestination()).isEqualTo("/topic/café");
        assertThat(headers.getContentType()).isEqualTo(MimeTypeUtils.IMAGE_PNG);
        assertThat(headers.toNativeHeaderMap()).isEqualTo(Map.of("tag", List.of("a:b\n", "")));
        assertThat(StandardCharsets.UTF_8.decode(encoded()).toString()).doesNotContain("secret");
        verifyNoInteractions(problems);
    }

    @Test
    void truncatedMessageIsRefused() {
        for (int length = 0; length < encoded().remaining(); length++) {
            ByteBuffer truncated = encoded().limit(length);
            assertThatThrownBy(() -> ForwardedMessage.decode(truncated, typed))
                    .isInstanceOf(MalformedInputException.class);
        }
    }
}
