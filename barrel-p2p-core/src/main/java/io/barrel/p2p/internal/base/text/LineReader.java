package io.barrel.p2p.internal.base.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lines of a text in UTF-8, with any line ends, in bounded memory. Bytes that are not valid become a lone
 * surrogate, which no valid text has, so that the caller can refuse their line and go on. For one thread.
 */
public final class LineReader {

    private final Reader reader;
    private final int maxLength;
    private final char[] buffer = new char[8_192];
    private int at;
    private int end;
    private boolean afterReturn;
    private long number;

    /**
     * Begins to read a stream, which the caller closes.
     *
     * @param maxLength a longer line is cut to one character more than this
     */
    public LineReader(InputStream stream, int maxLength) {
        this.reader = new InputStreamReader(
                stream,
                StandardCharsets.UTF_8
                        .newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(Character.MIN_LOW_SURROGATE)));
        this.maxLength = maxLength;
    }

    /** Whether a character is white space or a byte order mark, which files that were joined have in the middle. */
    private static boolean isSpace(int character) {
        return character == '\t' || character == 0xFEFF || Character.isSpaceChar(character);
    }

    /** The next line that is not blank, without its end; null at the end of the text. */
    public @Nullable String next() throws IOException {
        String line = line();
        while (line != null && line.length() <= maxLength && line.chars().allMatch(LineReader::isSpace)) {
            line = line();
        }
        return line;
    }

    /** The number of the line that {@link #next} returned last, from 1. */
    public long number() {
        return number;
    }

    private @Nullable String line() throws IOException {
        StringBuilder line = new StringBuilder();
        while (at < end || fill()) {
            char unit = buffer[at++];
            boolean endsFormer = afterReturn && unit == '\n';
            afterReturn = unit == '\r';
            if (endsFormer) {
                continue;
            }
            if (unit == '\r' || unit == '\n') {
                number++;
                return line.toString();
            }
            if (line.length() <= maxLength) {
                line.append(unit);
            }
        }
        if (line.isEmpty()) {
            return null;
        }
        number++;
        return line.toString();
    }

    private boolean fill() throws IOException {
        at = 0;
        end = reader.read(buffer);
        return end > 0;
    }
}
