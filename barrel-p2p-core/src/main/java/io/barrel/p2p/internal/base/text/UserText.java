package io.barrel.p2p.internal.base.text;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Reads text that people typed, saved or pasted. Editors, spreadsheets and shells may add a byte order mark, leave
 * blanks, no-break spaces and line ends around a value, or put it in quotes; none of that is part of the value.
 */
public final class UserText {

    private static final String NOT_UTF_8 = "it is not text in UTF-8; save the file as UTF-8";

    private UserText() {}

    /**
     * The text of a file in UTF-8, without a byte order mark.
     *
     * @throws MalformedInputException if it is not UTF-8, or has a NUL: UTF-16 without a mark can be valid UTF-8
     */
    public static String decode(byte[] bytes) {
        String text;
        try {
            text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new MalformedInputException(NOT_UTF_8, e);
        }
        if (text.indexOf('\0') >= 0) {
            throw new MalformedInputException(NOT_UTF_8);
        }
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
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
