package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** One block of textual encoding (RFC 7468, strict form; text before the block is allowed). */
public final class Pem {

    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private Pem() {}

    public static byte[] encode(String label, byte[] der) {
        String text = begin(label) + "\n" + LINES.encodeToString(der) + "\n" + end(label) + "\n";
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The content of the only block in a file. Its bytes never appear in the exception. */
    public static byte[] decode(String label, byte[] pem) {
        return decode(label, UserText.decode(pem));
    }

    /** The content of the only block in a text. Its bytes never appear in the exception. */
    static byte[] decode(String label, String text) {
        int begin = text.indexOf(begin(label));
        int body = begin + begin(label).length();
        int end = begin < 0 ? -1 : text.indexOf(end(label), body);
        if (end < 0) {
            throw new MalformedInputException("no block between '" + begin(label) + "' and '" + end(label) + "'");
        }
        if (text.indexOf("-----BEGIN ", begin + 1) >= 0) {
            throw new MalformedInputException("more than one block");
        }
        try {
            return Base64.getDecoder().decode(withoutBlanks(text.substring(body, end)));
        } catch (IllegalArgumentException notBase64) {
            throw new MalformedInputException("the block is not Base64"); // the cause would quote a secret
        }
    }

    /** The text without its blank and invisible characters. */
    static String withoutBlanks(String text) {
        return text.codePoints()
                .filter(character -> !UserText.isBlank(character))
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static String begin(String label) {
        return "-----BEGIN " + label + "-----";
    }

    private static String end(String label) {
        return "-----END " + label + "-----";
    }
}
