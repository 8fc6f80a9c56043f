package io.barrel.p2p.internal.base.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON Lines, as programs and people write them. */
class JsonLineTests {

    private static List<String> lines(byte[] text) throws IOException {
        LineReader reader = new LineReader(new ByteArrayInputStream(text), 20);
        List<String> lines = new ArrayList<>();
        for (String line = reader.next(); line != null; line = reader.next()) {
            lines.add(reader.number() + ":" + line);
        }
        return lines;
    }

    @Test
    void anyBytesSurviveOnOneLine() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 2_000; i++) {
            byte[] bytes = new byte[random.nextInt(6)];
            random.nextBytes(bytes);
            if (i % 2 == 0) {
                int[] points = random.ints(4, 9, i % 4 == 0 ? 0xA0 : 0x20000).toArray();
                bytes = new String(points, 0, points.length).getBytes(StandardCharsets.UTF_8);
            }
            String json = new JsonLine().putBytes("v", ByteBuffer.wrap(bytes)).toString();
            assertThat(json).doesNotContainPattern("\\R");
            assertThat(JsonLine.parse(json).bytes("v", 0, 100)).isEqualTo(bytes);
        }
    }

    @Test
    void spacesEscapesAndNullAreRead() {
        JsonLine line =
                JsonLine.parse(" { \"a\" :\t\"\\u00e4\\/\\ud83d\\ude00\" , \"n\": 12, \"b\": true, \"none\": null,"
                        + " \"t\": \"2030-01-01 01:00:00+0100\" } ");
        assertThat(line.text("a")).isEqualTo("\u00e4/\ud83d\ude00");
        assertThat(line.number("n", 100, 0)).isEqualTo(12);
        assertThat(line.isTrue("b")).isTrue();
        assertThat(line.has("none")).isFalse();
        assertThat(line.time("t")).isEqualTo(1_893_456_000_000L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{"a":1}]           | At column 1, expected {
            {"a":1},            | At column 8, expected valid JSON
            {"a":"b             | At the end of the line, expected valid JSON
            {"a":1,}            | At column 8, expected valid JSON
            {"a":1} 2           | At column 9, expected the end of the line
            {"a":1}{"a":2}      | At column 8, expected a line end between two objects
            {"a":"\t"}          | and a tab as
            {"a":9223372036854775808} | a whole number
            {"a":{"b":1}}       | JSON as a value goes into a string
            {"a":1.5}           | a whole number
            {"a":1,"a":null}    | the field "a" twice
            {"a":"C:\\data"}    | a backslash is written twice
            {"a":"\\ud83d"}     | not valid Unicode
            """)
    void anythingButAFlatObjectIsRefusedWithItsPosition(String json, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonLine.parse(json))
                .withMessageContaining(reason);
    }

    @Test
    void timeWithoutAnOffsetIsNotGuessed() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> JsonLine.parse("{\"t\":\"2030-01-01T00:00:00\"}").time("t"))
                .withMessageContaining("with its offset");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "{\"a\":secret}", "{\"a\":\"secret\\q\"}", "{\"a\":1} secret", "{\"a\":\"secret"})
    void refusalRepeatsNoValue(String json) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonLine.parse(json))
                .withMessageNotContaining("secret")
                .withNoCause();
    }

    @Test
    void blanksAndMarksAroundALineAreIgnoredButCountAsColumns() {
        assertThat(JsonLine.parse("\ufeff\u00a0{\"a\":1}\u00a0\ufeff")).hasToString("{\"a\":1}");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonLine.parse("\u00a0\u00a0[]"))
                .withMessageStartingWith("At column 3,");
    }

    @Test
    void lineIsWrittenInAscii() {
        assertThat(new JsonLine()
                        .put("a", "\u00e4/\ud83d\ude00\n\u001b\"")
                        .put("n", 1)
                        .putTrue("b"))
                .hasToString("{\"a\":\"\\u00e4/\\ud83d\\ude00\\n\\u001b\\\"\",\"n\":1,\"b\":true}");
    }

    @Test
    void documentKeepsTheTextOfItsNumbersAndTakesAStringAsLongAsARequest() {
        String large = "x".repeat(1 << 20);

        assertThat(JsonLine.scalars("{\r\n\"n\": 1.10,\r\n\"s\": \"" + large + "\"}\r\n"))
                .isEqualTo(Map.of("n", "1.10", "s", large));
    }

    @Test
    void linesAreNumberedWhateverTheirEnds() throws IOException {
        assertThat(lines("\ufeff\r\n\u00e4\r\n \t\nb\rc".getBytes(StandardCharsets.UTF_8)))
                .containsExactly("2:\u00e4", "4:b", "5:c");
    }

    @Test
    void longLineIsCutAndTheNextOneIsRead() throws IOException {
        assertThat(lines(("x".repeat(50_000) + "\nb\n").getBytes(StandardCharsets.UTF_8)))
                .containsExactly("1:" + "x".repeat(21), "2:b");
    }

    @Test
    void textInAnotherEncodingIsRefusedAndNotMisread() throws IOException {
        String line = lines("{\"a\":\"\u00e4\"}".getBytes(StandardCharsets.ISO_8859_1))
                .get(0);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonLine.parse(line.substring(2)))
                .withMessageContaining("save the file as UTF-8");
    }
}
