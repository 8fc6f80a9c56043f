package io.barrel.p2p.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogSafeTextTests {

    @ParameterizedTest
    @ValueSource(
            strings = {"", "orders", "東京", "größe", "فروشگاه", "खरीदें", "می\u200Cخواهم", "👩\u200D🚀 100 %", "a\\nb"})
    void textOfEveryLanguageStaysAsItIs(String text) {
        assertThat(LogSafeText.of(text)).isSameAs(text);
    }

    @ParameterizedTest
    @CsvSource({
        "'a\nb', a\\nb",
        "'a\r\nb', a\\r\\nb",
        "'a\tb', a\\tb",
        "'\u001b[31mred', \\u001B[31mred",
        "'\uFEFFa', \\uFEFFa",
        "'a\u00A0', a\\u00A0",
        "'a\u200Bb', a\\u200Bb",
        "'a\u200Cb', a\\u200Cb",
        "'gpj\u202Eexe', gpj\\u202Eexe",
        "'a\u2028b', a\\u2028b",
        "'a\u0085b', a\\u0085b",
        "'a\u0000', a\\u0000"
    })
    void invisibleCharactersAreEscaped(String text, String shown) {
        assertThat(LogSafeText.of(text)).isEqualTo(shown);
    }

    @Test
    void loneSurrogateIsEscaped() {
        assertThat(LogSafeText.of("a\uD83D")).isEqualTo("a\\uD83D");
    }

    @Test
    void onlyTheBeginningOfALongTextIsKept() {
        assertThat(LogSafeText.of("x".repeat(9), 8)).isEqualTo("xxxxxxxx…");
        assertThat(LogSafeText.of("x".repeat(8), 8)).isEqualTo("xxxxxxxx");
        assertThat(LogSafeText.of("x".repeat(100_000))).hasSize(LogSafeText.MAX_LENGTH + 1);
    }

    @Test
    void aPairOfSurrogatesIsNotCutInHalf() {
        assertThat(LogSafeText.of("a👍b", 2)).doesNotContain("\\uD83D").endsWith("…");
    }
}
