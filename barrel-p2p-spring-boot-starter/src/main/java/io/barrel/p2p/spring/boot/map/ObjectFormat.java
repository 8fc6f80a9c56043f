package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.internal.client.map.CanonicalFormat;
import io.barrel.p2p.internal.client.map.VerifyingFormat;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.method.PayloadCheck;
import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import io.barrel.p2p.spring.boot.internal.method.TypedPayloads;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Objects of one type, serialized as in messages. Any thread. */
final class ObjectFormat<T> implements VerifyingFormat<T>, CanonicalFormat<T> {

    /** How text is written if the type allows other objects too. */
    enum Text {
        /** Unchanged, so {@code "1"} and {@code 1} have the same bytes. */
        VERBATIM,
        /** By the {@link PayloadWriter}: as a JSON string. */
        SERIALIZED
    }

    private final PayloadWriter writer;
    private final PayloadConverter converter;
    private final TypedPayloads payloads;
    private final Type type;
    private final Text text;
    private final @Nullable PayloadCheck check;

    ObjectFormat(PayloadWriter writer, PayloadConverter converter, Type type, Text text) {
        this(writer, converter, converter, type, text);
    }

    private ObjectFormat(
            PayloadWriter writer, PayloadConverter converter, PayloadConverter reader, Type type, Text text) {
        this.writer = writer;
        this.converter = converter;
        this.payloads = new TypedPayloads(writer, reader, "the entry");
        this.type = type;
        this.text = text;
        boolean verbatim = type == String.class || type == byte[].class || type == ByteBuffer.class;
        this.check = !verbatim && converter instanceof JacksonPayloadConverter jackson ? jackson.check() : null;
        if (check != null) {
            check.refusalOfType(type, true).ifPresent(reason -> {
                throw new IllegalArgumentException(
                        "A map of " + type.getTypeName() + " is refused, because " + reason + ".");
            });
        }
    }

    static ObjectFormat<?> ofKeys(PayloadWriter writer, PayloadConverter converter, Type type) {
        PayloadConverter reader = converter instanceof JacksonPayloadConverter json ? json::convertKey : converter;
        return new ObjectFormat<>(writer, converter, reader, type, Text.VERBATIM);
    }

    /** Whether the type is {@code Object}, or another supertype of {@code String}. */
    private boolean mixesText() {
        return type != String.class && type instanceof Class<?> raw && raw.isAssignableFrom(String.class);
    }

    @Override
    public ByteBuffer write(T object) {
        return object instanceof String string && text == Text.SERIALIZED && mixesText()
                ? serialized(string).orElseGet(() -> payloads.of(string))
                : payloads.of(object);
    }

    /** Text as the writer writes it; empty if a custom writer or converter does not support that. */
    private Optional<ByteBuffer> serialized(String string) {
        try {
            ByteBuffer bytes = writer.write(string, String.class);
            return string.equals(convert(bytes)) ? Optional.of(bytes) : Optional.empty();
        } catch (IOException | PayloadException | RuntimeException unsupported) {
            return Optional.empty();
        }
    }

    @Override
    @SuppressWarnings("unchecked") // a converter returns an instance of the type
    public T read(ByteBuffer bytes) throws PayloadException {
        try {
            return (T) convert(bytes);
        } catch (PayloadException e) {
            // Text that was written unchanged. An object that this program cannot read must not be mistaken for it.
            if (mixesText() && (text == Text.VERBATIM || !beginsAsStructure(bytes))) {
                return (T) RawPayload.text(bytes);
            }
            throw e;
        }
    }

    private static boolean beginsAsStructure(ByteBuffer bytes) {
        return bytes.hasRemaining() && (bytes.get(bytes.position()) == '{' || bytes.get(bytes.position()) == '[');
    }

    private Object convert(ByteBuffer bytes) throws PayloadException {
        Object object = payloads.read(bytes.asReadOnlyBuffer(), type);
        if (object == null) {
            throw new PayloadException("null is not a " + type.getTypeName(), null);
        }
        return object;
    }

    @Override
    public ByteBuffer canonical(ByteBuffer bytes) throws PayloadException {
        return payloads.of(
                converter instanceof JacksonPayloadConverter json ? json.convertSorted(bytes, type) : read(bytes));
    }

    @Override
    public boolean differOnlyInOrder(ByteBuffer one, ByteBuffer other) {
        return converter instanceof JacksonPayloadConverter && UnorderedJson.isSame(one, other);
    }

    @Override
    public Optional<String> verify(T object, ByteBuffer bytes) throws PayloadException {
        if (object instanceof String && mixesText()) {
            return text == Text.VERBATIM || object.equals(read(bytes))
                    ? Optional.empty()
                    : Optional.of("the PayloadConverter does not read this text as text. Make it read what the"
                            + " PayloadWriter writes for a String, or use a map of String");
        }
        if (check != null) {
            return check.refusalOfEntry(object, bytes, type);
        }
        convert(bytes);
        return Optional.empty();
    }

    /**
     * The bytes for something that a person has typed: as it is, or in quotes if only that can be read, as a date.
     *
     * @throws IllegalArgumentException if neither can be read
     */
    ByteBuffer typed(String typed) {
        ByteBuffer plain = StandardCharsets.UTF_8.encode(typed);
        if (text == Text.VERBATIM && mixesText()) {
            return plain;
        }
        try {
            convert(plain);
            return plain;
        } catch (PayloadException e) {
            ByteBuffer quoted = payloads.of("\"" + typed.replace("\\", "\\\\").replace("\"", "\\\"") + "\"");
            try {
                convert(quoted);
                return quoted;
            } catch (PayloadException again) {
                throw new IllegalArgumentException(e.getMessage(), e);
            }
        }
    }
}
