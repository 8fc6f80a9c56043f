package io.barrel.p2p.internal.protocol.handshake;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One block of textual encoding (RFC 7468). It is written in the strict form and read in any layout, such as indented
 * or on one line, which {@code CertificateFactory} and Bouncy Castle's {@code PemReader} refuse.
 */
public final class Pem {

    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private Pem() {}

    public static byte[] encode(String label, byte[] der) {
        String text = begin(label) + "\n" + LINES.encodeToString(der) + "\n" + end(label) + "\n";
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** The content of the only block in a file. Its bytes never appear in the exception. */
    public static byte[] decode(String label, byte[] pem) {
        return decode(label, ascii(pem));
    }

    /** The content of the only block in a text. Its bytes never appear in the exception. */
    static byte[] decode(String label, String text) {
        Matcher block = Pattern.compile(begin(label) + "([^-]*)" + end(label)).matcher(text);
        if (!block.find()) {
            throw new MalformedInputException("no block between '" + begin(label) + "' and '" + end(label) + "'");
        }
        if (text.indexOf("-----BEGIN ", block.end()) >= 0) {
            throw new MalformedInputException("more than one block");
        }
        try {
            // The decoder needs no padding, and would refuse a line end within it.
            return Base64.getMimeDecoder().decode(block.group(1).replace("=", ""));
        } catch (IllegalArgumentException notBase64) {
            throw new MalformedInputException("the block is not Base64"); // the cause would quote a secret
        }
    }

    /** The ASCII characters of a file, without NULs. PEM and Base64 have no others, so its encoding does not matter. */
    static String ascii(byte[] content) {
        return new String(content, StandardCharsets.US_ASCII).replaceAll("[\\x00\\uFFFD]", "");
    }

    private static String begin(String label) {
        return "-----BEGIN " + label + "-----";
    }

    private static String end(String label) {
        return "-----END " + label + "-----";
    }
}
