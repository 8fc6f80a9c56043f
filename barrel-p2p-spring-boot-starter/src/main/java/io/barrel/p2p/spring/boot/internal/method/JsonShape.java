package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.barrel.p2p.spring.boot.internal.support.JsonFailures;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ReflectionUtils;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;
import tools.jackson.databind.util.ClassUtil;

/**
 * What a mapper writes and reads of one type. The state of the type is what the same mapper would write if it saw all
 * fields. So Jackson decides what is left out on purpose: by {@code transient}, an annotation, a mix-in or a custom
 * serializer. Does not change after its construction.
 */
final class JsonShape {

    /**
     * A field that holds state.
     *
     * @param owner the class of the objects, which may inherit the field
     * @param written whether Jackson writes a property of its name
     * @param transferred whether Jackson also sets that property
     */
    record StateField(Class<?> owner, Field field, BeanProperty property, boolean written, boolean transferred) {
        /** Its value, or the default that a getter has given to Jackson in place of null. */
        @Nullable
        Object of(Object object) {
            Object value = ReflectionUtils.getField(field, object);
            return value == null && transferred ? property.getMember().getValue(object) : value;
        }

        boolean hasFormat() {
            return transferred && property.getAnnotation(JsonFormat.class) != null;
        }

        /** Whether an annotation of this field names a class that writes or reads its value. */
        boolean hasSerializer() {
            JsonSerialize out = property.getAnnotation(JsonSerialize.class);
            JsonDeserialize in = property.getAnnotation(JsonDeserialize.class);
            Stream<Class<?>> writers = out == null
                    ? Stream.empty()
                    : Stream.of(
                            out.using(), out.contentUsing(), out.keyUsing(), out.converter(), out.contentConverter());
            Stream<Class<?>> readers = in == null
                    ? Stream.empty()
                    : Stream.of(in.using(), in.contentUsing(), in.keyUsing(), in.converter(), in.contentConverter());
            // The defaults of these attributes are abstract placeholders.
            return transferred
                    && Stream.concat(writers, readers).anyMatch(type -> !Modifier.isAbstract(type.getModifiers()));
        }

        /** Whether an annotation of this field leaves out a property of its value. */
        boolean ignores(String name) {
            JsonIgnoreProperties ignored = property.getAnnotation(JsonIgnoreProperties.class);
            JsonIncludeProperties included = property.getAnnotation(JsonIncludeProperties.class);
            return (ignored != null && List.of(ignored.value()).contains(name))
                    || (included != null && !List.of(included.value()).contains(name));
        }
    }

    final Class<?> raw;

    /** By their names in JSON. */
    final Map<String, StateField> fields = new LinkedHashMap<>();

    /** The fields that Jackson is told to write, but not to set. They are not among {@link #fields}. */
    final Map<String, StateField> readOnly = new LinkedHashMap<>();

    /** The types of its properties, keys or elements. */
    final List<JavaType> nested = new ArrayList<>();

    /** Whether it has a serializer of its own or belongs to the JDK, so that its fields are not compared. */
    boolean opaque;

    /** Whether it has state, but is written as <code>{}</code>. */
    boolean writtenEmpty;

    /** Whether it is a simple value, a record or a container, whose objects all behave alike in JSON. */
    boolean uniform;

    /** Why Jackson cannot create objects of it, and the fix. */
    @Nullable
    String unreadable;

    JsonShape(JavaType type, JsonMapper mapper, Supplier<JsonMapper> allFields) {
        this.raw = type.getRawClass();
        Stream.of(type.getKeyType(), type.getContentType())
                .filter(Objects::nonNull)
                .forEach(nested::add);
        try {
            ValueSerializer<?> serializer =
                    JacksonContexts.writing(mapper).orElseThrow().findValueSerializer(type);
            Map<String, BeanProperty> written = properties(serializer);
            opaque = ClassUtil.isJDKClass(raw)
                    || !(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer);
            Predicate<String> settable = inspectReading(type, mapper, !written.isEmpty());
            // The fields of a proxy are empty: its state is in its target.
            if (!opaque
                    && !raw.getName().contains("$HibernateProxy")
                    && !raw.getName().contains("$$")) {
                inspectFields(type, allFields.get(), written.keySet(), settable);
            }
            writtenEmpty = written.isEmpty() && !fields.isEmpty();
            uniform = raw.isRecord()
                    ? !opaque
                            && written.keySet().equals(fields.keySet())
                            && written.values().stream()
                                    .allMatch(each -> isStandard(each)
                                            && each instanceof BeanPropertyWriter writer
                                            && !writer.willSuppressNulls())
                    : BeanUtils.isSimpleValueType(raw) || type.hasContentType();
        } catch (RuntimeException | LinkageError e) {
            PayloadCheck.logger.debug("The type {} is not checked completely", type, e);
        }
    }

    private void inspectFields(JavaType type, JsonMapper allFields, Set<String> written, Predicate<String> settable) {
        var context = JacksonContexts.writing(allFields).orElseThrow();
        var description = context.introspectBeanDescription(type);
        var ignored = context.getConfig().getDefaultPropertyIgnorals(raw, description.getClassInfo());
        Map<String, BeanProperty> state = properties(context.findValueSerializer(type));
        state.keySet().removeIf(name -> ignored != null && ignored.getIgnored().contains(name));
        for (var definition : description.findProperties()) {
            String name = definition.getName();
            BeanProperty property = state.get(name);
            Field field = definition.hasField() ? definition.getField().getAnnotated() : null;
            // Compilers and proxies add fields with a dollar sign.
            if (property != null
                    && field != null
                    && !isIgnored(description.findMethod(field.getName(), null))
                    && !field.getName().contains("$")
                    && field.trySetAccessible()) {
                boolean isWritten = written.contains(name);
                boolean transferred = isWritten && settable.test(name) && !isReadOnly(property);
                (isReadOnly(property) ? readOnly : fields)
                        .put(name, new StateField(raw, field, property, isWritten, transferred));
            }
        }
    }

    /** Returns which properties Jackson can set; all of them if that is not known. */
    private Predicate<String> inspectReading(JavaType type, JsonMapper mapper, boolean hasProperties) {
        Map<String, BeanProperty> read = new LinkedHashMap<>();
        try {
            var context = JacksonContexts.reading(mapper).orElseThrow();
            ValueDeserializer<?> deserializer = context.findContextualValueDeserializer(type, null);
            if (deserializer instanceof BeanDeserializerBase bean) {
                bean.properties().forEachRemaining(property -> read.put(property.getName(), property));
                read.values().stream().filter(JsonShape::isStandard).forEach(each -> nested.add(each.getType()));
                ValueInstantiator creators = bean.getValueInstantiator();
                if (creators.canCreateUsingDefault() || creators.canCreateFromObjectWith()) {
                    return read::containsKey;
                }
                boolean creatable = hasProperties ? creators.canCreateUsingDelegate() : creators.canInstantiate();
                unreadable = creatable ? null : JsonFailures.cannotCreate(raw);
            } else if (deserializer instanceof AbstractDeserializer && context.findTypeDeserializer(type) == null) {
                unreadable = JsonFailures.cannotCreate(raw);
            }
        } catch (InvalidDefinitionException e) {
            // No payload is involved, so the message has no values.
            unreadable = "Jackson rejects " + type.toCanonical() + ": " + e.getOriginalMessage()
                    + ". Change the class that Jackson names, or register a deserializer for it";
        }
        return name -> true;
    }

    private static Map<String, BeanProperty> properties(ValueSerializer<?> serializer) {
        Map<String, BeanProperty> properties = new LinkedHashMap<>();
        serializer.properties().forEachRemaining(property -> properties.put(property.getName(), property));
        return properties;
    }

    /** Jackson does not connect a field {@code isNew} with the annotations of its accessor {@code isNew()}. */
    private static boolean isIgnored(@Nullable AnnotatedMethod accessor) {
        return accessor != null && accessor.hasAnnotation(JsonIgnore.class);
    }

    private static boolean isReadOnly(BeanProperty property) {
        JsonProperty annotation = property.getAnnotation(JsonProperty.class);
        return annotation != null && annotation.access() == JsonProperty.Access.READ_ONLY;
    }

    /** Whether no annotation of a property changes how its value is written or read. */
    private static boolean isStandard(BeanProperty property) {
        return Stream.of(
                        JsonSerialize.class,
                        JsonDeserialize.class,
                        JsonTypeInfo.class,
                        JsonIgnoreProperties.class,
                        JsonFormat.class)
                .allMatch(annotation -> property.getAnnotation(annotation) == null);
    }
}
