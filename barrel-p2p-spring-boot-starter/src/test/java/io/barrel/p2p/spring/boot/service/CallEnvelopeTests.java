package io.barrel.p2p.spring.boot.service;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barrel.p2p.spring.boot.method.PayloadException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallEnvelopeTests {

    private static List<String> arguments(String call) throws PayloadException {
        return CallEnvelope.read(UTF_8.encode(call)).arguments().stream()
                .map(argument -> UTF_8.decode(argument).toString())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1",
                "-12.500",
                "1e400",
                "0.1000000000000000055511151231257827",
                "null",
                "true",
                "\"\"",
                "\"tea, \\\"green\\\", \\u00e9 é 茶 🍵\"",
                "[]",
                "[[1, 2], {\"a\": [3]}]",
                "{ \"a\" : { \"b\" : \"]}\" } }",
                "NaN",
                "{a:'b'}"
            })
    void argumentsRoundTrip(String argument) throws PayloadException {
        assertThat(arguments("{\"method\":\"put\",\"arguments\":[" + argument + "," + argument + "]}"))
                .containsExactly(argument, argument);
        assertThat(arguments(
                        "\uFEFF{ \"arguments\" : [\n" + argument + " , 7 ] , \"since\" : 2, \"method\" : \"put\" }\n"))
                .containsExactly(argument, "7");
        ByteBuffer written =
                CallEnvelope.write(new JsonCalls.Call("put", List.of(UTF_8.encode(argument), UTF_8.encode("7"))));
        assertThat(written).isEqualTo(UTF_8.encode("{\"method\":\"put\",\"arguments\":[" + argument + ",7]}"));
    }

    @Test
    void methodsMayHaveEveryName() throws PayloadException {
        for (String name : List.of("price", "größe", "is \"new\"", "a$1")) {
            assertThat(CallEnvelope.read(CallEnvelope.write(new JsonCalls.Call(name, List.of()))))
                    .isEqualTo(new JsonCalls.Call(name, List.of()));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "tea",
                "7",
                "[]",
                "{}",
                "{\"method\":\"put\"}",
                "{\"method\":7,\"arguments\":[]}",
                "{\"method\":\"put\",\"arguments\":7}",
                "{\"method\":\"put\",\"arguments\":[}",
                "{\"method\":\"put\",\"arguments\":[1",
                "{\"method\":\"put\",\"arguments\":[,1]}",
                "{\"method\":\"put\",\"arguments\":[]} 7",
                "{\"method\":\"put\",\"arguments\":[]} {"
            })
    void malformedCallIsRefused(String payload) {
        assertThatThrownBy(() -> CallEnvelope.read(UTF_8.encode(payload)))
                .isInstanceOf(PayloadException.class)
                .hasMessageStartingWith("not a call");
        assertThatThrownBy(() -> CallEnvelope.read(UTF_16.encode(payload))).isInstanceOf(PayloadException.class);
    }
}
