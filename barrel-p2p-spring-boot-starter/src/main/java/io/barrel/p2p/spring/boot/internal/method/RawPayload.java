package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.PayloadException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Reads payloads as types that need no converter. */
public final class RawPayload {

    private RawPayload() {}

    /** The bytes of a payload. Moves its position to its end. */
    public static byte[] bytes(ByteBuffer payload) {
        byte[] bytes = new byte[payload.remaining()];
        payload.get(bytes);
        return bytes;
    }

    /** The text of a payload. Moves its position to its end. Throws {@link PayloadException} if it is not UTF-8. */
    public static String text(ByteBuffer payload) throws PayloadException {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(payload).toString();
        } catch (CharacterCodingException e) {
            throw new PayloadException("not UTF-8", e);
        }
    }
}
