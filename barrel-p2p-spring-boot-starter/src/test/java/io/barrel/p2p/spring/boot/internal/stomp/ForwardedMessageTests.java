package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.spring.boot.internal.stomp.ForwardedMessage.Target;
import io.barrel.p2p.spring.boot.internal.stomp.TypedHeaders.UnsupportedHeaderException;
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
import java.util.UUID;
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

    private final TypedHeaders typed = new TypedHeaders(getClass().getClassLoader());

    enum Audience {
        STAFF {},
        PUBLIC
    }

    record Customer(int id) {}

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
                new UUID(1, 2),
                List.of(),
                List.of("a", 1, Audience.PUBLIC),
                Set.of(7L, new UUID(1, 2)));
    }

    static Stream<Object> staying() {
        return Stream.of(
                Instant.EPOCH,
                new Customer(7),
                new byte[1],
                Map.of("a", "b"),
                List.of(List.of()),
                Arrays.asList("a", null),
                new AtomicLong());
    }

    private static ByteBuffer encoded(String name, Object header) throws UnsupportedHeaderException {
        return ForwardedMessage.encode(Target.BROKER, null, new MessageHeaders(Map.of(name, header)), new byte[0])
                .toBuffer();
    }

    private MessageHeaders headersOf(ByteBuffer encoded) throws UnsupportedHeaderException {
        return ForwardedMessage.decode(encoded, typed).message().getHeaders();
    }

    @ParameterizedTest
    @MethodSource
    void travelling(Object header) throws Exception {
        assertThat(headersOf(encoded("audience", header)).get("audience")).isEqualTo(header);
    }

    @ParameterizedTest
    @MethodSource
    void staying(Object header) {
        assertThatExceptionOfType(UnsupportedHeaderException.class)
                .isThrownBy(() -> encoded("audience", header))
                .withMessageStartingWith("its header audience holds a");
    }

    @Test
    void headerThatBeginsLikeOneOfSpringTravels() throws Exception {
        assertThat(headersOf(encoded("stompTenant", "acme"))).containsEntry("stompTenant", "acme");
    }

    @Test
    void messageWithAnUnknownEnumIsRefused() throws Exception {
        TypedHeaders olderRelease = new TypedHeaders(new FilteredClassLoader(Audience.class));
        ByteBuffer encoded = encoded("audience", Audience.STAFF);

        assertThatExceptionOfType(UnsupportedHeaderException.class)
                .isThrownBy(() -> ForwardedMessage.decode(encoded, olderRelease))
                .withMessageContaining(Audience.class.getName());
    }

    private static ByteBuffer encoded() throws UnsupportedHeaderException {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
        headers.setDestination("/topic/café");
        headers.setHeader(MessageHeaders.CONTENT_TYPE, "image/png");
        headers.addNativeHeader("tag", "a:b\n");
        headers.addNativeHeader("tag", "");
        headers.setUser(() -> "secret");
        headers.setSessionId("secret");
        headers.setSessionAttributes(Map.of("token", "secret"));
        return ForwardedMessage.encode(Target.BROKER, null, headers.getMessageHeaders(), new byte[] {0, -1})
                .toBuffer();
    }

    @Test
    void frameTravelsWithoutItsSender() throws Exception {
        Message<byte[]> message = ForwardedMessage.decode(encoded(), typed).message();

        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(message);
        assertThat(message.getPayload()).containsExactly(0, -1);
        assertThat(headers.getDestination()).isEqualTo("/topic/café");
        assertThat(headers.getContentType()).isEqualTo(MimeTypeUtils.IMAGE_PNG);
        assertThat(headers.toNativeHeaderMap()).isEqualTo(Map.of("tag", List.of("a:b\n", "")));
        assertThat(StandardCharsets.UTF_8.decode(encoded()).toString()).doesNotContain("secret");
    }

    @Test
    void truncatedMessageIsRefused() throws Exception {
        for (int length = 0; length < encoded().remaining(); length++) {
            ByteBuffer truncated = encoded().limit(length);
            assertThatThrownBy(() -> ForwardedMessage.decode(truncated, typed))
                    .isInstanceOf(MalformedInputException.class);
        }
    }
}
