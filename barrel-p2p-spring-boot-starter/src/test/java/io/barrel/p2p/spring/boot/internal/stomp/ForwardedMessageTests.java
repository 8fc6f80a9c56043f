package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageHeaders;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.util.MimeTypeUtils;

class ForwardedMessageTests {

    private static ByteBuffer encoded() {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
        headers.setDestination("/topic/café");
        headers.setHeader(MessageHeaders.CONTENT_TYPE, "image/png");
        headers.addNativeHeader("tag", "a:b\n");
        headers.addNativeHeader("tag", "");
        headers.setUser(() -> "secret");
        headers.setSessionId("secret");
        headers.setSessionAttributes(Map.of("token", "secret"));
        return ForwardedMessage.encode(false, null, headers.getMessageHeaders(), new byte[] {0, -1})
                .toBuffer();
    }

    @Test
    void frameTravelsWithoutItsSender() {
        Message<byte[]> message = ForwardedMessage.decode(encoded()).message();

        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(message);
        assertThat(message.getPayload()).containsExactly(0, -1);
        assertThat(headers.getDestination()).isEqualTo("/topic/café");
        assertThat(headers.getContentType()).isEqualTo(MimeTypeUtils.IMAGE_PNG);
        assertThat(headers.toNativeHeaderMap()).isEqualTo(Map.of("tag", List.of("a:b\n", "")));
        assertThat(StandardCharsets.UTF_8.decode(encoded()).toString()).doesNotContain("secret");
    }

    @Test
    void truncatedMessageIsRefused() {
        for (int length = 0; length < encoded().remaining(); length++) {
            ByteBuffer truncated = encoded().limit(length);
            assertThatThrownBy(() -> ForwardedMessage.decode(truncated)).isInstanceOf(MalformedInputException.class);
        }
    }
}
