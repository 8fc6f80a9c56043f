package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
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
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.AnyGetterWriter;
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

    private static final Pattern GETTER = Pattern.compile("(get|is).+");

    /** The types of fields that hold no data: loggers and locks. */
    private static final Pattern TOOL = Pattern.compile(
            ".*[.$]K?Logger|org\\.apache\\.commons\\.logging\\.Log|java\\.util\\.concurrent\\.locks\\..*");

    final Class<?> raw;

    /** The fields that Jackson neither writes nor is told to ignore, as it would write them if it saw them. */
    final List<BeanPropertyWriter> unwritten = new ArrayList<>();

    /** The names of the fields that Jackson writes, but cannot set, although they are filled from outside. */
    final List<String> unrestored = new ArrayList<>();

    /** The types of the properties that are read, and of its keys or elements. */
    final List<JavaType> nested = new ArrayList<>();

    /** Whether it has state, but is written as <code>{}</code>. */
    boolean writtenEmpty;

    /** Why Jackson cannot create objects of it, and the fix. */
    @Nullable
    String unreadable;

    private final Map<String, BeanPropertyWriter> written = new LinkedHashMap<>();
    private Predicate<String> settable = name -> true;

    JsonShape(JavaType type, JsonMapper mapper, Supplier<JsonMapper> allFields) {
        this.raw = type.getRawClass();
        Stream.of(type.getKeyType(), type.getContentType())
                .filter(Objects::nonNull)
                .forEach(nested::add);
        try {
            ValueSerializer<?> serializer =
                    JacksonContexts.writing(mapper).orElseThrow().findValueSerializer(type);
            properties(serializer).forEach(property -> written.put(property.getName(), property));
            inspectReading(type, mapper);
            if (!ClassUtil.isJDKClass(raw)
                    && (serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer)) {
                inspectFields(type, JacksonContexts.writing(allFields.get()).orElseThrow());
            }
            writtenEmpty = written.isEmpty() && !unwritten.isEmpty();
        } catch (RuntimeException | LinkageError e) {
            PayloadCheck.logger.debug("The type {} is not checked completely", type, e);
        }
    }

    /** The cause and the fix for some of the {@link #unwritten} fields. */
    String loses(List<BeanPropertyWriter> fields) {
        return JsonFailures.loses(
                raw, fields.stream().map(field -> field.getMember().getName()).toList(), writtenEmpty);
    }

    /** Whether it is read with properties that a superclass lacks. */
    boolean hasFieldsBeyond(JsonShape superclass) {
        return written.keySet().stream().anyMatch(name -> settable.test(name) && !superclass.written.containsKey(name));
    }

    private void inspectFields(JavaType type, SerializationContext allFields) {
        var description = allFields.introspectBeanDescription(type);
        var ignored = allFields.getConfig().getDefaultPropertyIgnorals(raw, description.getClassInfo());
        var annotations = allFields.getAnnotationIntrospector();
        // Jackson writes a public getter unless it is told to ignore it.
        List<AnnotatedMethod> getters = new ArrayList<>();
        for (AnnotatedMethod method : description.getClassInfo().memberMethods()) {
            if (method.getParameterCount() == 0
                    && (annotations.hasIgnoreMarker(allFields.getConfig(), method)
                            || (Modifier.isPublic(method.getModifiers())
                                    && GETTER.matcher(method.getName()).matches()))) {
                getters.add(method);
            }
        }
        SingletonSupplier<FieldReads> reads = SingletonSupplier.of(() -> new FieldReads(raw));
        for (BeanPropertyWriter property : properties(allFields.findValueSerializer(type))) {
            if (property.getMember() instanceof AnnotatedField field
                    && !written.containsKey(property.getName())
                    && (ignored == null || !ignored.getIgnored().contains(property.getName()))
                    && annotations.findInjectableValue(allFields.getConfig(), field) == null
                    && isState(field.getAnnotated())
                    && !isBehindGetter(field, getters, reads.obtain())) {
                unwritten.add(property);
            }
        }
        for (AnnotatedField field : description.getClassInfo().fields()) {
            if (isFilledFromOutside(field) && isOnlyWritten(field, reads.obtain())) {
                unrestored.add(field.getName());
            }
        }
    }

    /** Whether a final field is written, and no property that Jackson sets stands for it. */
    private boolean isOnlyWritten(AnnotatedField field, FieldReads reads) {
        List<BeanPropertyWriter> properties = written.values().stream()
                .filter(property -> property.getMember() instanceof AnnotatedMethod getter
                        ? exposes(getter, field, reads)
                        : property.getMember() instanceof AnnotatedField other
                                && other.getName().equals(field.getName()))
                .toList();
        return !properties.isEmpty()
                && properties.stream().noneMatch(property -> settable.test(property.getName()) || isSpecial(property));
    }

    /** Compilers and bytecode enhancers add fields with a dollar sign. JPA and Spring Data have a {@code Transient}. */
    private static boolean isState(Field field) {
        boolean isMonitor = field.getType() == Object.class
                && Modifier.isFinal(field.getModifiers())
                && field.getName().matches("(?i).*(lock|mutex|monitor)");
        return !isMonitor
                && !field.getName().contains("$")
                && !TOOL.matcher(field.getType().getName()).matches()
                && Stream.of(field.getAnnotations())
                        .noneMatch(each -> each.annotationType().getSimpleName().equals("Transient"));
    }

    /** Whether a getter of another name stands for a field. A property that is also set may combine several fields. */
    private boolean isBehindGetter(AnnotatedField field, List<AnnotatedMethod> getters, FieldReads reads) {
        List<AnnotatedMethod> all = new ArrayList<>(getters);
        for (BeanPropertyWriter property : written.values()) {
            if (property.getMember() instanceof AnnotatedMethod getter) {
                if ((settable.test(property.getName()) || property instanceof AnyGetterWriter)
                        && reads.of(getter.getAnnotated()).contains(field.getName())) {
                    return true;
                }
                all.add(getter);
            }
        }
        return reads.isKnown(field.getDeclaringClass())
                ? all.stream().anyMatch(getter -> exposes(getter, field, reads))
                : !all.isEmpty();
    }

    /** Whether a getter returns a field in some form. A flag, or the sum of a list, is only derived from it. */
    private static boolean exposes(AnnotatedMethod getter, AnnotatedField field, FieldReads reads) {
        Set<String> read = reads.of(getter.getAnnotated());
        read.removeIf(name -> {
            Field other = ReflectionUtils.findField(field.getDeclaringClass(), name);
            return other != null && !isState(other);
        });
        return read.equals(Set.of(field.getName()))
                && (!isFlag(getter) || isFlag(field))
                && (!field.getType().isContainerType()
                        || !BeanUtils.isSimpleValueType(getter.getRawType())
                        || field.getType().getContentType().isPrimitive());
    }

    private static boolean isFlag(AnnotatedMember member) {
        return ClassUtils.isAssignable(Boolean.class, member.getRawType())
                || member.getRawType() == AtomicBoolean.class;
    }

    /** Any other final field may be a constant, or be derived from the others. */
    private boolean isFilledFromOutside(AnnotatedField field) {
        return Modifier.isFinal(field.getModifiers())
                && !field.isTransient()
                && !raw.isRecord()
                && Stream.of(raw.getDeclaredConstructors())
                        .anyMatch(constructor -> constructor.getParameterCount() == 0
                                ? field.getType().isContainerType()
                                : Stream.of(constructor.getParameters())
                                        .anyMatch(each -> each.getName().equals(field.getName())));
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

    /** Whether a property is read in another way, or is not to be read. */
    private static boolean isSpecial(BeanPropertyWriter property) {
        JsonProperty annotation = property.getAnnotation(JsonProperty.class);
        return property.isUnwrapping()
                || property instanceof AnyGetterWriter
                || (annotation != null && annotation.access() == JsonProperty.Access.READ_ONLY);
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
