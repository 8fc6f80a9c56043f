package io.barrel.p2p.internal.state.revocation;

import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.base.text.UserText;
import io.barrel.p2p.revocation.Revocations;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * The reason of a revocation, in any language. Only printable ASCII is signed and stored. Any other text is stored as
 * an encoded word (RFC 2047); a node that cannot decode it shows it as it is.
 */
final class ReasonText {

    private static final String BEGIN = "=?UTF-8?B?";
    private static final String END = "?=";

    private ReasonText() {}

    /**
     * Encodes the text that is signed.
     *
     * @throws MalformedInputException if the reason is empty or too long
     */
    static String encode(String reason) {
        String text = LogSafeText.of(UserText.strip(reason), Integer.MAX_VALUE);
        String encoded = text.chars().allMatch(c -> c >= ' ' && c <= '~')
                ? text
                : BEGIN + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + END;
        if (encoded.isEmpty() || encoded.length() > Revocations.MAX_REASON) {
            throw new MalformedInputException("the reason of a revocation has 1 to " + Revocations.MAX_REASON
                    + " characters of ASCII, or about a quarter of that in other scripts");
        }
        return encoded;
    }

    /** Decodes the text for display. */
    static String decode(String signed) {
        if (!signed.startsWith(BEGIN) || !signed.endsWith(END) || signed.length() < BEGIN.length() + END.length()) {
            return signed;
        }
        try {
            byte[] bytes = Base64.getDecoder().decode(signed.substring(BEGIN.length(), signed.length() - END.length()));
            return LogSafeText.of(new String(bytes, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException noBase64) {
            return signed;
        }
    }
}
