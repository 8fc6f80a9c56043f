package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.Nulls;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.ByteBufferBackedInputStream;

/** Reads payloads of one type, also if another release of the application wrote them. */
final class JsonPayloadReader {

    private final ObjectReader reader;

    /** Payloads are wrapped in the name of the value's class, which may be a subclass of the type or its wrapper. */
    private final boolean anyRootName;

    /** Creates a reader with a mapper from {@link #builder}. */
    JsonPayloadReader(JsonMapper mapper, JavaType type) {
        // If the whole payload is null, it is not a valid number.
        this.reader = type.isPrimitive()
                ? mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                : mapper.readerFor(type);
        this.anyRootName = expectsRootNames(mapper) && (type.isPrimitive() || !type.isFinal());
    }

    /** Builds a copy of the application's mapper that tolerates added and missing fields, but replaces no value. */
    static JsonMapper.Builder builder(JsonMapper mapper) {
        return mapper.rebuild()
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                // A missing value counts as null and would fail. It still does for fields with their own annotation.
                .changeDefaultNullHandling(
                        nulls -> nulls.getValueNulls() == Nulls.FAIL ? nulls.withValueNulls(Nulls.SET) : nulls)
                .configure(DeserializationFeature.UNWRAP_ROOT_VALUE, expectsRootNames(mapper))
                // A node with other settings writes the same values in these forms.
                .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
                .enable(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
                .disable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .addModule(new SimpleModule("barrel-p2p-enum-defaults").setDeserializerModifier(new EnumDefaults()))
                .addModule(ExactNumbers.module())
                .addModule(new SimpleModule("barrel-p2p-zoned-times").setDeserializerModifier(new ZonedTimes()));
    }

    /**
     * Whether payloads are wrapped in the name of their type. A mapper that writes this name but does not expect it
     * when reading is configured for HTTP responses.
     */
    static boolean expectsRootNames(JsonMapper mapper) {
        return mapper.isEnabled(SerializationFeature.WRAP_ROOT_VALUE)
                && mapper.isEnabled(DeserializationFeature.UNWRAP_ROOT_VALUE);
    }

    @Nullable
    Object read(ByteBuffer payload) {
        ObjectReader unwrapping = anyRootName ? withRootNameOf(payload) : reader;
        return unwrapping.readValue(new ByteBufferBackedInputStream(payload.duplicate()));
    }

    private ObjectReader withRootNameOf(ByteBuffer payload) {
        try (JsonParser json = reader.createParser(new ByteBufferBackedInputStream(payload.duplicate()))) {
            String name = json.nextToken() == JsonToken.START_OBJECT ? json.nextName() : null;
            return name == null ? reader : reader.withRootName(name);
        }
    }

    /** Applies {@code @JsonEnumDefaultValue}, but not to map keys: an unknown key would replace the default's entry. */
    private static final class EnumDefaults extends ValueDeserializerModifier {

        private static final long serialVersionUID = 1L;

        @Override
        public ValueDeserializer<?> modifyEnumDeserializer(
                DeserializationConfig config,
                JavaType type,
                BeanDescription.Supplier description,
                ValueDeserializer<?> deserializer) {
            return deserializer instanceof EnumDeserializer standard
                    ? standard.withResolved(true, true, null)
                    : deserializer;
        }
    }
}
