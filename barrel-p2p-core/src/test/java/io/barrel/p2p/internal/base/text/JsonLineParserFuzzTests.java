package io.barrel.p2p.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;

class JsonLineParserFuzzTests {

    @FuzzTest
    void lineRoundTrips(byte[] input) {
        String written;
        try {
            written = JsonLine.parse(new String(input, StandardCharsets.UTF_8)).toString();
        } catch (IllegalArgumentException refused) {
            assertThat(refused).message().isNotBlank();
            return;
        }
        assertThat(JsonLine.parse(written)).hasToString(written);
    }
}
