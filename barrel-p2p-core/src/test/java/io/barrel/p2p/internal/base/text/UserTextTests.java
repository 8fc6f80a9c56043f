package io.barrel.p2p.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class UserTextTests {

    private static final String TEXT = "# Köln\r\norders@host-1:9100\r\n";

    @ParameterizedTest
    @ValueSource(strings = {"", "\uFEFF"})
    void utf8IsReadWithOrWithoutAMark(String mark) {
        assertThat(UserText.decode((mark + TEXT).getBytes(StandardCharsets.UTF_8)))
                .isEqualTo(TEXT);
    }

    private static Stream<byte[]> otherEncodings() {
        return Stream.of(
                TEXT.getBytes(Charset.forName("windows-1252")),
                ('\uFEFF' + TEXT).getBytes(StandardCharsets.UTF_16LE),
                ('\uFEFF' + TEXT).getBytes(StandardCharsets.UTF_16BE),
                // These two are valid UTF-8.
                "host-1:9100\n".getBytes(StandardCharsets.UTF_16LE),
                "host-1:9100\n".getBytes(StandardCharsets.UTF_16BE));
    }

    @ParameterizedTest
    @MethodSource("otherEncodings")
    void anotherEncodingIsRefusedWithTheFix(byte[] saved) {
        assertThatExceptionOfType(MalformedInputException.class)
                .isThrownBy(() -> UserText.decode(saved))
                .withMessageContaining("save the file as UTF-8");
    }

    @Test
    void emptyInputIsEmptyText() {
        assertThat(UserText.decode(new byte[0])).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a:9100", " a:9100\n", "\uFEFFa:9100", "a:9100\u00A0", "\ta:9100\u200B\r\n", "a:9100\u3000"})
    void surroundingBlanksAreStripped(String written) {
        assertThat(UserText.strip(written)).isEqualTo("a:9100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:9100,", "\"a:9100\"", "'a:9100';", " “a:9100” ,", "„a:9100“", "\" a:9100 \""})
    void separatorsAndQuotesAreNoPartOfAValue(String written) {
        assertThat(UserText.value(written)).isEqualTo("a:9100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", ",", "\"\"", "\uFEFF\r\n"})
    void blankTextIsEmpty(String written) {
        assertThat(UserText.value(written)).isEmpty();
    }
}
