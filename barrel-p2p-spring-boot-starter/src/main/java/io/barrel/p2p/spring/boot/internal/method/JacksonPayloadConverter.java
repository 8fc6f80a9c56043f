package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads and writes payloads as JSON, with a mapper's settings. Payloads may come from another release of the
 * application, so some differences are never an error, whatever the settings: unknown members are ignored, missing ones
 * are null, zero or false, and unknown enum values and subtypes are null, or left out of arrays, collections and maps.
 *
 * <p>Any thread may call it, and its readers and writers are in concurrent maps.
 */
public final class JacksonPayloadConverter implements PayloadConverter, PayloadWriter {

    private final JsonMapper mapper;
    private final SingletonSupplier<JsonMapper> readingMapper;
    private final SingletonSupplier<JsonMapper> lenientMapper;
    private final SingletonSupplier<JsonMapper> typeInfoMapper;
    private final Map<Type, JsonPayloadReader> readers = new ConcurrentHashMap<>();
    private final Map<Type, JsonPayloadReader> sortingReaders = new ConcurrentHashMap<>();
    private final Map<Type, List<Type>> wildcards = new ConcurrentHashMap<>();
    private final Map<Type, ObjectWriter> writers = new ConcurrentHashMap<>();
    private final PayloadCheck check;

    /** Creates a converter whose check reports to the node among the given beans. */
    public JacksonPayloadConverter(JsonMapper mapper, BeanFactory beans) {
        this.check = new PayloadCheck(this, mapper, beans);
        this.mapper = mapper;
        this.readingMapper = SingletonSupplier.of(() -> OrderedSets.readBy(mapper));
        this.lenientMapper = SingletonSupplier.of(() -> UnknownValues.leftOutBy(readingMapper.obtain()));
        this.typeInfoMapper = SingletonSupplier.of(() -> ErasedTypes.withTypeInfo(mapper));
    }

    /** The check of the types that this converter writes and reads. */
    public PayloadCheck check() {
        return check;
    }

    @Override
    public @Nullable Object convert(ByteBuffer payload, Type type) {
        List<Type> readings = type instanceof Class ? List.of(type) : wildcards.computeIfAbsent(type, this::readings);
        try {
            return readers.computeIfAbsent(readings.get(0), this::reader).read(payload);
        } catch (DatabindException e) {
            if (readings.size() == 1) {
                throw e;
            }
            try {
                return readers.computeIfAbsent(readings.get(1), this::reader).read(payload);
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

    /** As {@link #convert}, for one of several values: null where {@code convert} would refuse an unknown value. */
    public @Nullable Object convertPart(ByteBuffer part, Type type) {
        return readers.computeIfAbsent(type, this::reader).readPart(part);
    }

    /** As {@link #convert}, but an unknown enum value or subtype is an error. */
    @Nullable
    Object convertStrictly(ByteBuffer payload, Type type) {
        return readers.computeIfAbsent(type, this::reader).readStrictly(payload);
    }

    /** As {@link #convert}, but the elements of each set are sorted. For the keys of maps, which have no wildcards. */
    public @Nullable Object convertSorted(ByteBuffer payload, Type type) {
        return sortingReaders.computeIfAbsent(type, this::sortingReader).read(payload);
    }

    private JsonPayloadReader sortingReader(Type type) {
        JsonMapper sorting = SortedSets.readBy(mapper);
        return new JsonPayloadReader(sorting, () -> UnknownValues.leftOutBy(sorting), mapper.constructType(type));
    }

    private JsonPayloadReader reader(Type type) {
        return new JsonPayloadReader(readingMapper.obtain(), lenientMapper, mapper.constructType(type));
    }

    /**
     * Writes a collection by the declared type of its elements and any other value by its class, as Spring's own
     * converters do. Settings with which the mapper could not read its own output are ignored.
     */
    @Override
    public ByteBuffer write(@Nullable Object value, Type type) {
        Type written = value == null || isContainer(type) ? type : value.getClass();
        return ByteBuffer.wrap(writers.computeIfAbsent(written, this::writer).writeValueAsBytes(value));
    }

    /** As {@link #write}, for a payload: a class that does not survive it is reported. */
    public ByteBuffer send(@Nullable Object value, Type type) {
        ByteBuffer payload = write(value, type);
        if (value != null) {
            check.sending(value, payload, type);
        }
        return payload;
    }

    private boolean isContainer(Type type) {
        return mapper.constructType(type).isContainerType();
    }

    private ObjectWriter writer(Type type) {
        JsonMapper typedMapper = ErasedTypes.isErased(type) ? typeInfoMapper.obtain() : mapper;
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
