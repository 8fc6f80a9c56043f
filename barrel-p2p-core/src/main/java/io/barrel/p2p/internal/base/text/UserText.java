package io.barrel.p2p.internal.base.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Reads text that people typed, saved or pasted. Editors, spreadsheets and shells may add a byte order mark, save
 * UTF-16, leave blanks, no-break spaces and line ends around a value, or put it in quotes; none of that is part of the
 * value.
 */
public final class UserText {

    private static final byte[] UTF_8_MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
    private static final byte[] UTF_16_LE_MARK = {(byte) 0xFF, (byte) 0xFE};
    private static final byte[] UTF_16_BE_MARK = {(byte) 0xFE, (byte) 0xFF};

    private UserText() {}

    /**
     * The text of a file, without a byte order mark: UTF-8; or UTF-16, recognized by its mark or by the zeros between
     * Latin letters; or, if it is neither, ISO 8859-1, whose ASCII part is that of every code page of Windows.
     */
    public static String decode(byte[] bytes) {
        if (startsWith(bytes, UTF_8_MARK)) {
            return decode(bytes, UTF_8_MARK.length, StandardCharsets.UTF_8);
        }
        if (startsWith(bytes, UTF_16_LE_MARK)) {
            return decode(bytes, UTF_16_LE_MARK.length, StandardCharsets.UTF_16LE);
        }
        if (startsWith(bytes, UTF_16_BE_MARK)) {
            return decode(bytes, UTF_16_BE_MARK.length, StandardCharsets.UTF_16BE);
        }
        if (bytes.length >= 2 && bytes.length % 2 == 0) {
            if (bytes[0] != 0 && bytes[1] == 0) {
                return decode(bytes, 0, StandardCharsets.UTF_16LE);
            }
            if (bytes[0] == 0 && bytes[1] != 0) {
                return decode(bytes, 0, StandardCharsets.UTF_16BE);
            }
        }
        return decode(bytes, 0, StandardCharsets.UTF_8);
    }

    private static String decode(byte[] bytes, int from, Charset charset) {
        try {
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes, from, bytes.length - from))
                    .toString();
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static boolean startsWith(byte[] bytes, byte[] mark) {
        return bytes.length >= mark.length && Arrays.equals(bytes, 0, mark.length, mark, 0, mark.length);
    }

    /** The text without blanks, line ends and invisible characters at both ends. */
    public static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isBlank(text.codePointAt(start))) {
            start += Character.charCount(text.codePointAt(start));
        }
        while (end > start && isBlank(text.codePointBefore(end))) {
            end -= Character.charCount(text.codePointBefore(end));
        }
        return text.substring(start, end);
    }

    /**
     * One value of a list, as people write lists: {@link #strip stripped}, without trailing separators and without
     * quotes around it.
     */
    public static String value(String text) {
        String value = strip(text);
        while (!value.isEmpty() && isSeparator(value.charAt(value.length() - 1))) {
            value = strip(value.substring(0, value.length() - 1));
        }
        return isQuoted(value) ? strip(value.substring(1, value.length() - 1)) : value;
    }

    private static boolean isSeparator(char character) {
        return character == ',' || character == ';';
    }

    private static boolean isQuoted(String value) {
        if (value.length() < 2) {
            return false;
        }
        char first = value.charAt(0);
        char last = value.charAt(value.length() - 1);
        return (first == '"' && last == '"')
                || (first == '\'' && last == '\'')
                || (first == '“' && last == '”')
                || (first == '„' && (last == '“' || last == '”'));
    }

    /** Whether a character shows nothing: white space of any script, a control or a format character. */
    public static boolean isBlank(int character) {
        int type = Character.getType(character);
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || type == Character.CONTROL
                || type == Character.FORMAT;
    }
}
