package io.barrel.p2p.internal.io.keys;

import io.barrel.p2p.wire.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The commit record of a key rotation: once it is on disk, the new pair is the valid one.
 *
 * @param privateFingerprint fingerprint of the new private file
 * @param publicFingerprint fingerprint of the new public file
 * @param backup name of the directory that keeps the old pair; null if there was none
 */
public record RotationJournal(
        String privateFingerprint,
        String publicFingerprint,
        @Nullable String backup) {

    /** The maximum number of bytes a journal has. */
    static final int MAX_BYTES = 512;

    static final String HEADER = "barrel-p2p rotation 1";

    private static final Pattern FORM = Pattern.compile(HEADER + "\n" + """
            private ([0-9a-f]{64})
            public ([0-9a-f]{64})
            backup (-|[0-9TZ-]{1,64})
            """);
    private static final String NONE = "-";

    public byte[] encode() {
        String text = """
                %s
                private %s
                public %s
                backup %s
                """.formatted(HEADER, privateFingerprint, publicFingerprint, backup == null ? NONE : backup);
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static RotationJournal parse(byte[] bytes) {
        Matcher matcher = FORM.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        if (!matcher.matches()) {
            throw new MalformedInputException("it is not a rotation journal of version 1");
        }
        String backup = matcher.group(3);
        return new RotationJournal(matcher.group(1), matcher.group(2), NONE.equals(backup) ? null : backup);
    }
}
