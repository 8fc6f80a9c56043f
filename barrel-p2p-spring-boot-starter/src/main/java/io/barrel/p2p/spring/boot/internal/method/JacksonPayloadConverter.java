package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.Nulls;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes payloads as JSON, with a mapper's settings. Payloads may come from another release of the
 * application, so these rules hold whatever the settings: unknown members are ignored, and missing ones are null, zero
 * or false. An unknown enum value or subtype, a number that does not fit, and a class that loses state are errors.
 *
 * <p>Any thread may call it, and its readers and writers are in concurrent maps.
 */
public final class JacksonPayloadConverter implements PayloadConverter, PayloadWriter {

    private final JsonMapper mapper;
    private final SingletonSupplier<JsonMapper> readingMapper;
    private final SingletonSupplier<JsonMapper> keyMapper;
    private final SingletonSupplier<JsonMapper> sortingMapper;
    private final SingletonSupplier<JsonMapper> partMapper;
    private final SingletonSupplier<JsonMapper> typeInfoMapper;
    private final Map<Type, JsonPayloadReader> readers = new ConcurrentHashMap<>();
    private final Map<Type, JsonPayloadReader> keyReaders = new ConcurrentHashMap<>();
    private final Map<Type, JsonPayloadReader> sortingReaders = new ConcurrentHashMap<>();
    private final Map<Type, List<Type>> wildcards = new ConcurrentHashMap<>();
    private final Map<Type, ObjectWriter> writers = new ConcurrentHashMap<>();
    private final PayloadCheck check;

    /** Creates a converter whose check reports to the node among the given beans. */
    public JacksonPayloadConverter(JsonMapper mapper, BeanFactory beans) {
        this.check = new PayloadCheck(this, mapper, beans);
        this.mapper = mapper;
        this.readingMapper = SingletonSupplier.of(() -> JsonPayloadReader.builder(mapper)
                .addModule(OrderedSets.of(mapper))
                .build());
        this.keyMapper = SingletonSupplier.of(
                () -> forKeys(mapper).addModule(OrderedSets.of(mapper)).build());
        this.sortingMapper = SingletonSupplier.of(
                () -> forKeys(mapper).addModule(SortedSets.of(mapper)).build());
        this.partMapper = SingletonSupplier.of(() -> readingMapper
                .obtain()
                .rebuild()
                .enable(EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL)
                .disable(DeserializationFeature.FAIL_ON_INVALID_SUBTYPE)
                .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.SKIP))
                .build());
        this.typeInfoMapper = SingletonSupplier.of(() -> ErasedTypes.withTypeInfo(check.refusingMapper()));
    }

    /** A time in a key stands for its instant, so it is moved to the mapper's zone as the mapper says. */
    private static JsonMapper.Builder forKeys(JsonMapper mapper) {
        DateTimeFeature adjust = DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE;
        return JsonPayloadReader.builder(mapper)
                .configure(adjust, mapper.deserializationConfig().isEnabled(adjust));
    }

    /** The check of the types that this converter writes and reads. */
    public PayloadCheck check() {
        return check;
    }

    @Override
    public @Nullable Object convert(ByteBuffer payload, Type type) {
        return convert(payload, type, readers, this::reader);
    }

    /** Reads the key of a map. Its times are in the mapper's zone, so that the same instant is the same key. */
    public @Nullable Object convertKey(ByteBuffer payload, Type type) {
        return convert(
                payload, type, keyReaders, key -> new JsonPayloadReader(keyMapper.obtain(), mapper.constructType(key)));
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private @Nullable Object convert(
            ByteBuffer payload,
            Type type,
            Map<Type, JsonPayloadReader> cache,
            Function<Type, JsonPayloadReader> reader) {
        List<Type> readings = type instanceof Class ? List.of(type) : wildcards.computeIfAbsent(type, this::readings);
        try {
            return cache.computeIfAbsent(readings.get(0), reader).read(payload);
        } catch (DatabindException e) {
            // A map must not take the place of a subtype that is unknown here.
            if (readings.size() == 1 || (readings.get(0).equals(type) && !(e instanceof InvalidDefinitionException))) {
                throw e;
            }
            try {
                return cache.computeIfAbsent(readings.get(1), reader).read(payload);
            } catch (DatabindException again) {
                // The failure to read the bound names the cause. The failure with Object only says that a map has the
                // wrong type.
                DatabindException ofBound = readings.get(0).equals(type) ? e : again;
                ofBound.addSuppressed(ofBound == e ? again : e);
                throw ofBound;
            }
        }
    }

    /**
     * The types as which a declared type is read, in order. The wildcard of {@code Page<?>}, whose class is
     * {@code Page<T extends Item>}, is read as {@code Item} first only if the JSON names subtypes. Otherwise that could
     * lose the fields of a subclass, which a method may pass on.
     */
    private List<Type> readings(Type type) {
        Set<Class<?>> bounds = DeclaredTypes.wildcardBounds(type);
        if (bounds.isEmpty()) {
            return List.of(type);
        }
        Type asObject = DeclaredTypes.withoutWildcards(type);
        return bounds.stream().anyMatch(this::hasTypeInfo) ? List.of(type, asObject) : List.of(asObject, type);
    }

    private boolean hasTypeInfo(Class<?> type) {
        return JacksonContexts.reading(mapper)
                .map(context -> context.findTypeDeserializer(mapper.constructType(type)))
                .isPresent();
    }

    /**
     * Reads a property of an exception. Its call has failed in any case, and the caller should still get the declared
     * class, so an unknown enum value or subtype is null here, or left out of a collection.
     */
    public @Nullable Object convertPart(ByteBuffer part, Type type) {
        try {
            return readers.computeIfAbsent(type, this::reader).read(part);
        } catch (DatabindException e) {
            return new JsonPayloadReader(partMapper.obtain(), mapper.constructType(type)).read(part);
        }
    }

    /** As {@link #convertKey}, but the elements of each set are sorted. The type has no wildcards. */
    public @Nullable Object convertSorted(ByteBuffer payload, Type type) {
        return sortingReaders.computeIfAbsent(type, this::sortingReader).read(payload);
    }

    private JsonPayloadReader sortingReader(Type type) {
        return new JsonPayloadReader(sortingMapper.obtain(), mapper.constructType(type));
    }

    private JsonPayloadReader reader(Type type) {
        return new JsonPayloadReader(readingMapper.obtain(), mapper.constructType(type));
    }

    /**
     * Writes a collection by the declared type of its elements and any other value by its class, as Spring's own
     * converters do. Settings with which the mapper could not read its own output are ignored.
     */
    @Override
    public ByteBuffer write(@Nullable Object value, Type type) {
        if (value != null && type instanceof Class<?> declared && declared != value.getClass()) {
            check.reportIfDeclaredAs(value, declared);
        }
        return ByteBuffer.wrap(
                writers.computeIfAbsent(written(value, type), this::writer).writeValueAsBytes(value));
    }

    /** Writes a property of an exception, even if its class loses state: see {@link #convertPart}. */
    public ByteBuffer writePart(@Nullable Object value, Type type) {
        return ByteBuffer.wrap(writers.computeIfAbsent(written(value, type), this::writer)
                .withAttribute(LostFields.TOLERATED, true)
                .writeValueAsBytes(value));
    }

    private Type written(@Nullable Object value, Type type) {
        return value == null || mapper.constructType(type).isContainerType() ? type : value.getClass();
    }

    private ObjectWriter writer(Type type) {
        JsonMapper typedMapper = ErasedTypes.isErased(type) ? typeInfoMapper.obtain() : check.refusingMapper();
        JavaType declared = mapper.constructType(type);
        ObjectWriter writer = (declared.isContainerType() ? typedMapper.writerFor(declared) : typedMapper.writer())
                .withFeatures(JsonWriteFeature.QUOTE_PROPERTY_NAMES, JsonWriteFeature.WRITE_NAN_AS_STRINGS);
        if (!JsonPayloadReader.expectsRootNames(mapper)) {
            writer = writer.without(SerializationFeature.WRAP_ROOT_VALUE);
        }
        return mapper.isEnabled(EnumFeature.READ_ENUM_KEYS_USING_INDEX)
                ? writer
                : writer.without(EnumFeature.WRITE_ENUM_KEYS_USING_INDEX);
    }
}
