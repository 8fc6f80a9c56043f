package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes objects as other nodes read them, and reads what they have written. Any thread. */
public final class TypedPayloads {

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final PayloadWriter writer;
    private final PayloadConverter converter;
    private final String what;

    /**
     * With the application's writer and converter.
     *
     * @param what what is read, for messages
     */
    public TypedPayloads(PayloadWriter writer, PayloadConverter converter, String what) {
        this.writer = writer;
        this.converter = converter;
        this.what = what;
    }

    /** The payload for a value. Throws {@link IllegalArgumentException} if it cannot be written. */
    public ByteBuffer of(@Nullable Object value) {
        if (value == null) {
            return EMPTY;
        }
        if (value instanceof ByteBuffer buffer) {
            return buffer;
        }
        if (value instanceof byte[] bytes) {
            return ByteBuffer.wrap(bytes);
        }
        if (value instanceof String text) {
            return StandardCharsets.UTF_8.encode(text);
        }
        try {
            return writer.write(value, value.getClass());
        } catch (IOException | RuntimeException e) {
            Throwable cause = ConversionFailures.redact(e);
            throw new IllegalArgumentException(
                    "a " + value.getClass().getTypeName() + " cannot be written as a payload: " + cause.getMessage(),
                    cause);
        }
    }

    /** Reads a payload as the given type. */
    public @Nullable Object read(ByteBuffer payload, Type type) throws PayloadException {
        if (type == Void.class || type == void.class) {
            return null;
        }
        if (type == ByteBuffer.class) {
            return payload;
        }
        if (type == byte[].class) {
            return RawPayload.bytes(payload);
        }
        try {
            return type == String.class ? RawPayload.text(payload) : converter.convert(payload, type);
        } catch (IOException | PayloadException | RuntimeException e) {
            throw PayloadException.ofResult(what + " cannot be deserialized as " + type.getTypeName(), e);
        }
    }
}
