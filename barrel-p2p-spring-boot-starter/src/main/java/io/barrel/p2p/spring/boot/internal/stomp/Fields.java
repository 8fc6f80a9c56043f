package io.barrel.p2p.spring.boot.internal.stomp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.wire.MalformedInputException;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/**
 * Writes and reads the length-prefixed fields of the bridge's messages (docs/contributing/protocol.md, STOMP bridge).
 */
final class Fields {

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Fields add(byte[] bytes) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
        out.writeBytes(bytes);
        return this;
    }

    Fields add(String text) {
        return add(text.getBytes(UTF_8));
    }

    Fields add(Fields nested) {
        return add(nested.out.toByteArray());
    }

    int size() {
        return out.size();
    }

    ByteBuffer toBuffer() {
        return ByteBuffer.wrap(out.toByteArray());
    }

    static ByteBuffer read(ByteBuffer in) {
        int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new MalformedInputException("A message of the STOMP bridge is truncated");
        }
        ByteBuffer field = in.slice(in.position(), length);
        in.position(in.position() + length);
        return field;
    }

    static void skip(ByteBuffer in, int fields) {
        for (int i = 0; i < fields; i++) {
            read(in);
        }
    }

    static byte[] readBytes(ByteBuffer in) {
        ByteBuffer field = read(in);
        byte[] bytes = new byte[field.remaining()];
        field.get(bytes);
        return bytes;
    }

    static String readText(ByteBuffer in) {
        return new String(readBytes(in), UTF_8);
    }
}
