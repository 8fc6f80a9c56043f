package io.barrel.p2p.internal.state.revocation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.wire.MalformedInputException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReasonTextTests {

    @ParameterizedTest
    @ValueSource(strings = {"laptop stolen", "Gerät gestohlen", "ノートパソコンが盗まれた", "جهاز مسروق", "🔥", "=?UTF-8?B?!?="})
    void reasonInAnyLanguageIsReadAsItWasWritten(String reason) {
        String signed = ReasonText.encode(reason);

        assertThat(signed).matches("[ -~]{1,200}");
        assertThat(ReasonText.decode(signed)).isEqualTo(reason);
    }

    @Test
    void lineEndsAreNoPartOfIt() {
        assertThat(ReasonText.encode(" stolen\r\n")).isEqualTo("stolen");
        assertThat(ReasonText.encode("stolen\nby whom?")).isEqualTo("stolen\\nby whom?");
    }

    @Test
    void reasonOfAnotherNodeBeginsNoLineOfTheLog() {
        assertThat(ReasonText.decode("=?UTF-8?B?YQpi?=")).isEqualTo("a\\nb");
    }

    @Test
    void bounds() {
        assertThat(ReasonText.decode(ReasonText.encode("東".repeat(46)))).hasSize(46);
        for (String reason : new String[] {"", "\n", "a".repeat(201), "東".repeat(100)}) {
            assertThatExceptionOfType(MalformedInputException.class).isThrownBy(() -> ReasonText.encode(reason));
        }
    }
}
