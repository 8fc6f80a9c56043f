package io.barrel.p2p.internal.base.text;

/**
 * Makes text from other nodes, or of unknown origin, safe for a log line or a message. Letters of every language are
 * kept; invisible characters are escaped, so that the text cannot start a new line, move a terminal's cursor, reverse
 * the direction of what follows or hide part of a value.
 */
public final class LogSafeText {

    /** Max characters that {@link #of(String)} keeps. */
    public static final int MAX_LENGTH = 500;

    private static final int ZERO_WIDTH_NON_JOINER = 0x200C;
    private static final int ZERO_WIDTH_JOINER = 0x200D;

    private LogSafeText() {}

    /** The text, or its first {@value #MAX_LENGTH} characters and an ellipsis. */
    public static String of(String text) {
        return of(text, MAX_LENGTH);
    }

    /**
     * The text on one line.
     *
     * @param maxLength how many characters of it are kept; an ellipsis stands for the rest
     * @return the text itself if there is nothing to escape; otherwise with each invisible character as {@code \}{@code
     *     uFEFF}, and the usual ones as {@code \n}, {@code \r} and {@code \t}
     */
    public static String of(String text, int maxLength) {
        int end = text.length() > maxLength
                ? text.offsetByCodePoints(0, text.codePointCount(0, maxLength))
                : text.length();
        int index = 0;
        while (index < end && isPrintable(text, index)) {
            index += Character.charCount(text.codePointAt(index));
        }
        if (index == text.length()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(end + 16).append(text, 0, index);
        while (index < end) {
            int character = text.codePointAt(index);
            if (isPrintable(text, index)) {
                escaped.appendCodePoint(character);
            } else {
                escape(character, escaped);
            }
            index += Character.charCount(character);
        }
        return end < text.length() ? escaped.append('…').toString() : escaped.toString();
    }

    private static void escape(int character, StringBuilder escaped) {
        switch (character) {
            case '\n' -> escaped.append("\\n");
            case '\r' -> escaped.append("\\r");
            case '\t' -> escaped.append("\\t");
            default -> {
                for (char unit : Character.toChars(character)) {
                    escaped.append("\\u%04X".formatted((int) unit));
                }
            }
        }
    }

    private static boolean isPrintable(String text, int index) {
        int character = text.codePointAt(index);
        return switch (Character.getType(character)) {
            case Character.SPACE_SEPARATOR -> character == ' ';
            case Character.CONTROL,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.PRIVATE_USE,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> false;
            case Character.FORMAT -> isJoiner(character) && joinsLetters(text, index);
            default -> true;
        };
    }

    /** Persian, Indic scripts and emoji need them. */
    private static boolean isJoiner(int character) {
        return character == ZERO_WIDTH_JOINER || character == ZERO_WIDTH_NON_JOINER;
    }

    private static boolean joinsLetters(String text, int index) {
        return index > 0
                && index + 1 < text.length()
                && text.codePointBefore(index) > 0x7F
                && !Character.isSpaceChar(text.codePointBefore(index))
                && text.codePointAt(index + 1) > 0x7F
                && Character.getType(text.codePointAt(index + 1)) != Character.FORMAT;
    }
}
