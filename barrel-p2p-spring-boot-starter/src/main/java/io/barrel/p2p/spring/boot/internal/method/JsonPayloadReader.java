package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import java.nio.ByteBuffer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

/** Reads payloads of one type, also if another release of the application wrote them. */
final class JsonPayloadReader {

    private static final Logger logger =
            LoggerFactory.getLogger("io.barrel.p2p.spring.boot.method.JacksonPayloadConverter");

    private final ObjectReader reader;
    private final Supplier<ObjectReader> lenient;

    /** Payloads are wrapped in the name of the value's class, which may be a subclass of the type or its wrapper. */
    private final boolean anyRootName;

    /**
     * Creates a reader.
     *
     * @param lenient a mapper that leaves out unknown values, resolved when it is needed
     */
    JsonPayloadReader(JsonMapper mapper, Supplier<JsonMapper> lenient, JavaType type) {
        this.reader = tolerantReader(mapper, type);
        this.anyRootName = expectsRootNames(mapper) && (type.isPrimitive() || !type.isFinal());
        this.lenient =
                type.isPrimitive() ? () -> reader : SingletonSupplier.of(() -> tolerantReader(lenient.get(), type));
    }

    /**
     * Whether payloads are wrapped in the name of their type. A mapper that writes this name but does not expect it
     * when reading is configured for HTTP responses.
     */
    static boolean expectsRootNames(JsonMapper mapper) {
        return mapper.isEnabled(SerializationFeature.WRAP_ROOT_VALUE)
                && mapper.isEnabled(DeserializationFeature.UNWRAP_ROOT_VALUE);
    }

    private static ObjectReader tolerantReader(JsonMapper mapper, JavaType type) {
        ObjectReader reader = mapper.readerFor(type)
                .without(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
        if (!expectsRootNames(mapper)) {
            reader = reader.without(DeserializationFeature.UNWRAP_ROOT_VALUE);
        }
        // If the whole payload is null, it is not a valid number.
        return type.isPrimitive() ? reader : reader.without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    }

    /**
     * Reads a payload. If that fails, it may have unknown values and is read again without them. Doing this only after
     * a failure distinguishes a null that was sent from one that replaces an unknown value.
     */
    @Nullable
    Object read(ByteBuffer payload) {
        try {
            return read(reader, payload);
        } catch (DatabindException e) {
            Object value = readLeniently(payload, e);
            if (value == null) {
                throw e;
            }
            if (logger.isDebugEnabled()) {
                logger.debug("Read a payload without the values that are not known here", ConversionFailures.redact(e));
            }
            return value;
        }
    }

    /** Reads a payload that must have no unknown values. */
    @Nullable
    Object readStrictly(ByteBuffer payload) {
        return read(reader, payload);
    }

    /** Reads a part of a payload; null if its value is not known. */
    @Nullable
    Object readPart(ByteBuffer payload) {
        try {
            return read(reader, payload);
        } catch (DatabindException e) {
            return readLeniently(payload, e);
        }
    }

    private @Nullable Object readLeniently(ByteBuffer payload, DatabindException before) {
        try {
            return read(lenient.get(), payload);
        } catch (DatabindException e) {
            if (e instanceof ValueInstantiationException || e.getPathReference().equals(before.getPathReference())) {
                // The type does not allow leaving out the unknown value. The first exception names it.
                before.addSuppressed(e);
                throw before;
            }
            throw e;
        }
    }

    private @Nullable Object read(ObjectReader reader, ByteBuffer payload) {
        ObjectReader unwrapping = anyRootName ? withRootNameOf(payload, reader) : reader;
        return unwrapping.readValue(new ByteBufferBackedInputStream(payload.duplicate()));
    }

    private static ObjectReader withRootNameOf(ByteBuffer payload, ObjectReader reader) {
        try (JsonParser json = reader.createParser(new ByteBufferBackedInputStream(payload.duplicate()))) {
            String name = json.nextToken() == JsonToken.START_OBJECT ? json.nextName() : null;
            return name == null ? reader : reader.withRootName(name);
        }
    }
}
