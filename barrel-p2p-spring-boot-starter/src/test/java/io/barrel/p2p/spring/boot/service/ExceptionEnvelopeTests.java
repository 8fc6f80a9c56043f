package io.barrel.p2p.spring.boot.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExceptionEnvelopeTests {

    @Test
    void propertiesAreWrittenAsTheyAre() {
        Map<String, ByteBuffer> properties =
                new TreeMap<>(Map.of("a", UTF_8.encode("1.10"), "b", UTF_8.encode("{c:'é'}")));

        ByteBuffer written =
                new ExceptionEnvelope(List.of("A", "B"), "no \"tea\" / 茶 🍵", properties, Map.of(), true).write();

        assertThat(UTF_8.decode(written).toString()).isEqualTo("""
                {"types":["A","B"],"message":"no \\"tea\\" / 茶 🍵","inheritedState":true,\
                "properties":{"a":1.10,"b":{c:'é'}}}""");
    }

    /** An application may have cut its message in the middle of a character. */
    @ParameterizedTest
    @ValueSource(strings = {"cut \ud83c", "cut \ud83c...", "\udf75 cut"})
    void messageMayHaveHalfACharacter(String message) throws PayloadException {
        ExceptionEnvelope envelope = new ExceptionEnvelope(List.of("A"), message, Map.of(), Map.of(), false);

        assertThat(ExceptionEnvelope.read(RawPayload.bytes(envelope.write()))).isEqualTo(envelope);
    }
}
