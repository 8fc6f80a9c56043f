package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIdentityReference;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.barrel.p2p.spring.boot.internal.support.JsonFailures;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;
import tools.jackson.databind.ser.jdk.StaticListSerializerBase;
import tools.jackson.databind.ser.std.StdContainerSerializer;
import tools.jackson.databind.util.ClassUtil;

/**
 * What a mapper writes and reads of one type. The state of the type is what the same mapper would write if it saw all
 * fields. So Jackson decides what is left out on purpose: by {@code transient}, an annotation, a mix-in or a custom
 * serializer. Does not change after its construction.
 */
final class JsonShape {

    final Class<?> raw;

    /** The fields that Jackson neither writes nor is told to ignore. */
    final List<Field> unwritten = new ArrayList<>();

    /** The {@link #unwritten} fields of a bean, as Jackson would write them if it saw them. */
    final List<BeanPropertyWriter> hidden = new ArrayList<>();

    /** The fields for which only a getter of another name stands, and that nothing restores. */
    final List<Field> unrestored = new ArrayList<>();

    /** The fields that are in the JSON, but that Jackson may be unable to restore. */
    final List<Field> uncertain = new ArrayList<>();

    /** The fields that hold state for sure, whoever wrote the class. */
    final Set<Field> plainlyState = new HashSet<>();

    /** The types of the properties that are read, of its keys or elements, and its registered subtypes. */
    final List<JavaType> nested = new ArrayList<>();

    /** Whether it has state, but is written as <code>{}</code>. */
    boolean writtenEmpty;

    /** Whether an object of a subclass is read as this class. */
    boolean slices;

    /** Why Jackson cannot create objects of it, and the fix. */
    @Nullable
    String unreadable;

    private final Map<String, BeanPropertyWriter> written = new LinkedHashMap<>();
    private Predicate<String> settable = name -> true;
    private @Nullable BeanDeserializerBase reader;

    JsonShape(JavaType type, JsonMapper mapper, Supplier<JsonMapper> allFields) {
        this.raw = type.getRawClass();
        Stream.of(type.getKeyType(), type.getContentType())
                .filter(Objects::nonNull)
                .forEach(nested::add);
        try {
            SerializationContext context = JacksonContexts.writing(mapper).orElseThrow();
            ValueSerializer<?> serializer = context.findValueSerializer(type);
            properties(serializer).forEach(property -> written.put(property.getName(), property));
            subtypes(context, type).forEach(nested::add);
            inspectReading(type, mapper);
            slices = reader != null && context.findTypeSerializer(type) == null;
            // A filter decides only when it writes which fields it leaves out.
            if (ClassUtil.isJDKClass(raw)
                    || context.introspectClassAnnotations(type).hasAnnotation(JsonFilter.class)) {
                return;
            }
            if (serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer) {
                inspectFields(type, JacksonContexts.writing(allFields.get()).orElseThrow());
                writtenEmpty = written.isEmpty() && !(unwritten.isEmpty() && unrestored.isEmpty());
            } else if ((serializer instanceof StdContainerSerializer<?>
                            || serializer instanceof StaticListSerializerBase<?>)
                    && inheritsElements()) {
                unwritten.addAll(new JsonFields(type, context, written, null, settable).besideElements());
            }
        } catch (RuntimeException | LinkageError e) {
            PayloadCheck.logger.debug("The type {} is not checked completely", type, e);
        }
    }

    /** The cause and the fix for some of the {@link #unwritten} and {@link #unrestored} fields. */
    String loses(List<Field> fields) {
        if (!writtenEmpty && unrestored.containsAll(fields)) {
            return JsonFailures.doesNotRestore(raw, fields);
        }
        return hidden.isEmpty() && unrestored.isEmpty()
                ? JsonFailures.writesOnlyElements(raw, fields)
                : JsonFailures.loses(raw, fields, writtenEmpty);
    }

    /** The fields that a sender loses, or a receiver. */
    List<Field> lost(boolean received) {
        return received ? Stream.concat(unwritten.stream(), unrestored.stream()).toList() : unwritten;
    }

    /** Whether it is read with properties that a superclass lacks. */
    boolean hasFieldsBeyond(JsonShape superclass) {
        return written.keySet().stream().anyMatch(name -> settable.test(name) && !superclass.written.containsKey(name));
    }

    /** Whether a class of the JDK holds its elements. In any other collection, the fields hold them. */
    private boolean inheritsElements() {
        return ClassUtil.findRawSuperTypes(raw, Object.class, false).stream()
                .anyMatch(type -> ClassUtil.isJDKClass(type) && ClassUtil.isConcrete(type));
    }

    private void inspectFields(JavaType type, SerializationContext allFields) {
        JsonFields fields = new JsonFields(type, allFields, written, reader, settable);
        Map<String, BeanPropertyWriter> writers = new LinkedHashMap<>();
        properties(allFields.findValueSerializer(type)).forEach(writer -> writers.put(writer.getName(), writer));
        Map<String, AnnotatedField> behindGetters = new HashMap<>();
        allFields.introspectBeanDescription(type).findProperties().stream()
                .filter(BeanPropertyDefinition::hasField)
                .forEach(property -> behindGetters.put(property.getName(), property.getField()));
        writers.forEach((name, writer) -> {
            AnnotatedField field = writer.getMember() instanceof AnnotatedField own ? own : behindGetters.get(name);
            if (field == null || field.isTransient()) {
                return;
            }
            switch (fields.of(field, name)) {
                case UNWRITTEN -> {
                    unwritten.add(field.getAnnotated());
                    hidden.add(writer);
                }
                case UNRESTORED -> unrestored.add(field.getAnnotated());
                case UNCERTAIN -> uncertain.add(field.getAnnotated());
                case FINE -> {}
            }
        });
        lost(true).stream().filter(fields::isPlainlyState).forEach(plainlyState::add);
    }

    private void inspectReading(JavaType type, JsonMapper mapper) {
        Map<String, BeanProperty> read = new LinkedHashMap<>();
        try {
            var context = JacksonContexts.reading(mapper).orElseThrow();
            ValueDeserializer<?> deserializer = context.findContextualValueDeserializer(type, null);
            if (deserializer instanceof BeanDeserializerBase bean) {
                bean.properties().forEachRemaining(property -> read.put(property.getName(), property));
                read.values().stream().filter(JsonShape::isStandard).forEach(each -> nested.add(each.getType()));
                ValueInstantiator creators = bean.getValueInstantiator();
                if (creators.canCreateUsingDefault() || creators.canCreateFromObjectWith()) {
                    settable = read::containsKey;
                    reader = bean;
                } else if (!(written.isEmpty() ? creators.canInstantiate() : creators.canCreateUsingDelegate())) {
                    settable = read::containsKey;
                    unreadable = JsonFailures.cannotCreate(raw);
                }
            } else if (deserializer instanceof AbstractDeserializer && context.findTypeDeserializer(type) == null) {
                unreadable = JsonFailures.cannotCreate(raw);
            }
        } catch (InvalidDefinitionException e) {
            // No payload is involved, so the message has no values.
            unreadable = "Jackson rejects " + type.toCanonical() + ": " + e.getOriginalMessage()
                    + ". Change the class that Jackson names, or register a deserializer for it";
        }
    }

    static List<BeanPropertyWriter> properties(ValueSerializer<?> serializer) {
        List<BeanPropertyWriter> properties = new ArrayList<>();
        serializer.properties().forEachRemaining(property -> {
            if (property instanceof BeanPropertyWriter writer) {
                properties.add(writer);
            }
        });
        return properties;
    }

    static Stream<JavaType> subtypes(SerializationContext context, JavaType type) {
        if (context.findTypeSerializer(type) == null) {
            return Stream.empty();
        }
        SerializationConfig config = context.getConfig();
        return config
                .getSubtypeResolver()
                .collectAndResolveSubtypesByClass(config, context.introspectClassAnnotations(type))
                .stream()
                .filter(subtype -> type.isTypeOrSuperTypeOf(subtype.getType()))
                .map(subtype -> context.constructType(subtype.getType()));
    }

    /** Whether no annotation of a property changes how its value is written or read. */
    private static boolean isStandard(BeanProperty property) {
        return Stream.of(
                        JsonSerialize.class,
                        JsonDeserialize.class,
                        JsonTypeInfo.class,
                        JsonIgnoreProperties.class,
                        JsonIncludeProperties.class,
                        JsonIdentityReference.class,
                        JsonFilter.class,
                        JsonFormat.class)
                .allMatch(annotation -> property.getAnnotation(annotation) == null);
    }
}
