package io.barrel.p2p.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.barrel.p2p.fuzz.DecoderContract;
import java.nio.charset.StandardCharsets;
import java.util.List;

class UserTextFuzzTests {

    @FuzzTest
    void whatEditorsAddChangesNoValue(byte[] input) {
        String value = UserText.value(
                DecoderContract.decoded(() -> UserText.decode(input)).orElse(""));
        assertThat(UserText.value(value)).hasSizeLessThanOrEqualTo(value.length());
        for (String form : List.of("\uFEFF%s", "%s\r\n", "\u00A0%s\t", "%s,", " %s ;\n")) {
            assertThat(UserText.value(form.formatted(value))).isEqualTo(UserText.value(value));
        }
    }

    @FuzzTest
    void shownTextIsOneLineThatHidesNothing(byte[] input) {
        String shown = LogSafeText.of(new String(input, StandardCharsets.UTF_8));
        assertThat(shown).doesNotContainPattern("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202A-\\u202E\\u2066-\\u2069]");
        assertThat(LogSafeText.of(shown, Integer.MAX_VALUE)).isEqualTo(shown);
    }
}
