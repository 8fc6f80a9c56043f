package io.barrel.p2p.internal.io.quic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.property.Inputs;
import io.barrel.p2p.property.Property;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinkCodecTests {

    private static LinkMessage message(Inputs inputs) {
        return inputs.oneOf(List.of(
                new LinkMessage.Goodbye(inputs.oneOf(List.of(CloseReason.values()))),
                new LinkMessage.GoodbyeAck(),
                new LinkMessage.Confirm(inputs.nextLong()),
                new LinkMessage.Confirmed(inputs.nextLong()),
                new LinkMessage.Move()));
    }

    @Property
    void everyMessageRoundTripsAndIsSmall(Inputs inputs) {
        LinkMessage message = message(inputs);
        ByteBuffer bytes = LinkCodec.encode(message);

        assertThat(bytes.remaining()).isLessThanOrEqualTo(11);
        assertThat(LinkCodec.decode(bytes)).contains(message);
    }

    @Property
    void everyTruncatedMessageIsRefusedOrEmpty(Inputs inputs) {
        LinkMessage message = message(inputs);
        ByteBuffer bytes = LinkCodec.encode(message);
        for (int length = 1; length < bytes.limit(); length++) {
            ByteBuffer cut = bytes.duplicate().limit(length);
            assertThatExceptionOfType(MalformedInputException.class).isThrownBy(() -> LinkCodec.decode(cut));
        }
        assertThat(LinkCodec.decode(bytes.duplicate().limit(0))).isEmpty();
    }

    @Property
    void anyBytesAreAMessageOrUnknownOrRefusedAndStayUnread(Inputs inputs) {
        byte[] bytes = inputs.bytes();
        ByteBuffer payload = ByteBuffer.wrap(bytes).asReadOnlyBuffer();
        try {
            Optional<LinkMessage> message = LinkCodec.decode(payload);
            assertThat(message.map(LinkCodec::encode).flatMap(LinkCodec::decode))
                    .isEqualTo(message);
        } catch (MalformedInputException e) {
            assertThat(e.getMessage()).contains("link message");
        }
        assertThat(payload.remaining()).isEqualTo(bytes.length);
    }

    @ParameterizedTest
    @CsvSource({"0a00, NONE", "0a020801, SHUTDOWN", "0a02080a, RACE_LOST", "0a020863, NONE", "0a0608ffffffff0f, NONE"})
    void goodbyeHasTheReasonOfItsCodeOrNone(String hex, CloseReason reason) {
        assertThat(LinkCodec.decode(bytes(hex))).contains(new LinkMessage.Goodbye(reason));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ff0102", "0a", "0a0508", "1a0309ff", "22", "00"})
    void invalidMessageIsRefused(String hex) {
        assertThatExceptionOfType(MalformedInputException.class).isThrownBy(() -> LinkCodec.decode(bytes(hex)));
    }

    @Test
    void unknownKindIsNoError() {
        assertThat(LinkCodec.decode(bytes("7a020801"))).isEmpty();
        assertThat(LinkCodec.decode(bytes(""))).isEmpty();
    }

    @Test
    void messageBeyondTheBoundIsRefusedUnparsed() {
        byte[] padded = new byte[LinkCodec.MAX_BYTES + 1];
        assertThatExceptionOfType(MalformedInputException.class)
                .isThrownBy(() -> LinkCodec.decode(ByteBuffer.wrap(padded)))
                .withMessageContaining("at most 1024 bytes");
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }
}
