package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import io.barrel.p2p.spring.boot.internal.method.FieldUses.Origin;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.bean.BuilderBasedDeserializer;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.AnnotatedMethod;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.AnnotatedWithParams;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.AnyGetterWriter;
import tools.jackson.databind.ser.BeanPropertyWriter;

/** Decides what becomes of each field of one class on its way through JSON. One thread. */
final class JsonFields {

    enum Fate {
        /** It arrives, holds no state, or is left out on purpose. */
        FINE,
        /** Nothing stands for it in the JSON. */
        UNWRITTEN,
        /** Only a getter of another name stands for it, and nothing restores it. */
        UNRESTORED,
        /** It is in the JSON, but Jackson may be unable to restore it. */
        UNCERTAIN
    }

    /** The types of fields that hold no data, such as loggers and locks. */
    private static final Pattern TOOL = Pattern.compile(".*[.$]K?Logger|org\\.apache\\.commons\\.logging\\.Log"
            + "|java\\.util\\.concurrent\\.locks\\..*|java\\.time\\.format\\.DateTimeFormatter"
            + "|java\\.util\\.regex\\.Pattern|kotlin\\.text\\.Regex|java\\.beans\\.PropertyChangeSupport");

    /** The immutable types whose constants are no literals. */
    private static final Pattern VALUE = Pattern.compile("java\\.math\\..*|java\\.lang\\.(Boolean|Integer|Double)"
            + "|java\\.time\\.(Duration|Period|ZoneId|ZoneOffset)|java\\.util\\.(Currency|Locale)");

    /** The types whose values differ between objects, even if no constructor is given them. */
    private static final Pattern INDIVIDUAL = Pattern.compile("java\\.util\\.(UUID|Date|Calendar)|java\\.sql\\..*"
            + "|java\\.time\\.(Instant|.*Date|.*Time)"
            + "|java\\.util\\.concurrent\\.atomic\\.Atomic(Boolean|Integer|Long)");

    private final SerializationContext context;
    private final AnnotatedClass members;
    private final Map<String, BeanPropertyWriter> written;
    private final @Nullable BeanDeserializerBase reader;
    private final Predicate<String> settable;
    private final Set<String> ignored = new HashSet<>();
    private final FieldUses uses;

    /**
     * Reads the class files of the type.
     *
     * @param reader null if Jackson does not create objects of the type from their properties
     */
    JsonFields(
            JavaType type,
            SerializationContext context,
            Map<String, BeanPropertyWriter> written,
            @Nullable BeanDeserializerBase reader,
            Predicate<String> settable) {
        this.context = context;
        this.members = context.introspectClassAnnotations(type);
        this.written = written;
        this.reader = reader;
        this.settable = settable;
        this.uses = new FieldUses(type.getRawClass());
        var ignorals = context.getConfig().getDefaultPropertyIgnorals(type.getRawClass(), members);
        if (ignorals != null) {
            ignored.addAll(ignorals.getIgnored());
        }
        TypeSerializer typeId = context.findTypeSerializer(type);
        if (typeId != null) {
            ignored.add(typeId.getPropertyName());
        }
    }

    /** The fate of a field that Jackson would write under the given name if it saw all fields. */
    Fate of(AnnotatedField field, String name) {
        if (isLeftOut(field, name)) {
            return Fate.FINE;
        }
        BeanPropertyWriter own = written.get(name);
        if (own != null && isRead(own)) {
            return Fate.FINE;
        }
        List<AnnotatedMethod> exposing = new ArrayList<>();
        for (BeanPropertyWriter property : written.values()) {
            if (property.getMember() instanceof AnnotatedMethod getter) {
                // A property that is also set may combine several fields.
                boolean combines = settable.test(property.getName()) || property instanceof AnyGetterWriter;
                boolean exposes = exposes(getter, field);
                if (isRead(property) && (exposes || (combines && reads(getter, field)))) {
                    return Fate.FINE;
                } else if (exposes) {
                    exposing.add(getter);
                }
            }
        }
        if (own != null) {
            Fate fate = whenRead(field);
            return fate == Fate.UNRESTORED ? Fate.UNCERTAIN : fate;
        }
        if (!uses.isKnown(field.getDeclaringClass())) {
            boolean hasGetter = methods().anyMatch(method -> isWritten(method) || isIgnoredGetter(method));
            return hasGetter || (isFinal(field) && !written.isEmpty()) ? Fate.FINE : Fate.UNWRITTEN;
        }
        if (methods().anyMatch(method -> leavesOut(method, field, isIgnoredGetter(method)))) {
            return Fate.FINE;
        }
        if (exposing.isEmpty() && methods().noneMatch(method -> isIgnoredGetter(method) && exposes(method, field))) {
            return Fate.UNWRITTEN;
        }
        Fate fate = whenRead(field);
        // Kotlin appends the name of the module to the getter of an internal property.
        boolean mangled = exposing.stream().anyMatch(getter -> getter.getName().contains("$"));
        return fate == Fate.UNCERTAIN && mangled ? Fate.UNRESTORED : fate;
    }

    /** The fields that are lost because Jackson writes only the elements of a collection or map. */
    List<Field> besideElements() {
        List<Field> lost = new ArrayList<>();
        for (AnnotatedField field : members.fields()) {
            if (!field.isTransient()
                    && !field.getDeclaringClass().getName().startsWith("java.")
                    && !isLeftOut(field, field.getName())
                    && (!Modifier.isPrivate(field.getModifiers()) || uses.isUsed(field.getAnnotated()))
                    && methods().noneMatch(method -> leavesOut(method, field, isMarked(method)))) {
                lost.add(field.getAnnotated());
            }
        }
        return lost;
    }

    /** Whether a constructor's parameter, or a setter of its name, fills a field. A cache has neither. */
    boolean isPlainlyState(Field field) {
        String setter = "set" + StringUtils.capitalize(field.getName());
        return uses.origin(field) == Origin.PARAMETER
                || methods().anyMatch(method -> method.getName().equals(setter));
    }

    /** The fate of a field for which no property stands that Jackson sets. */
    private Fate whenRead(AnnotatedField annotated) {
        if (reader == null || members.getRawType().isRecord()) {
            return Fate.FINE;
        }
        Field field = annotated.getAnnotated();
        Origin origin = uses.origin(field);
        boolean isGiven = origin == Origin.PARAMETER || (origin == Origin.DERIVED && isFilledBy(field, true));
        boolean built = reader instanceof BuilderBasedDeserializer;
        // The properties that are passed to code that fills the field.
        List<SettableBeanProperty> sources = new ArrayList<>();
        reader.properties().forEachRemaining(property -> {
            AnnotatedMember target = property.getMember() instanceof AnnotatedParameter parameter
                    ? parameter.getOwner()
                    : property.getMember();
            Member code = target == null ? null : target.getMember();
            if (built ? isGiven : code != null && uses.fills(code, field)) {
                sources.add(property);
            }
        });
        ValueInstantiator creators = reader.getValueInstantiator();
        AnnotatedWithParams creator =
                creators.canCreateFromObjectWith() ? creators.getWithArgsCreator() : creators.getDefaultCreator();
        if (isGiven && !built && creator != null && uses.fills(creator.getMember(), field)) {
            // The creator may pass a value of its own to another constructor.
            if (origin == Origin.PARAMETER && (uses.draws(creator.getMember()) || hasWiderConstructor(creator))) {
                return Fate.UNCERTAIN;
            } else if (sources.isEmpty() && !uses.isReassigned(field)) {
                return Fate.FINE;
            }
        }
        if (!sources.isEmpty()) {
            return sources.stream().allMatch(this::isWritten) ? Fate.FINE : Fate.UNCERTAIN;
        }
        if (isFinal(annotated) && origin == Origin.LITERAL) {
            return Fate.FINE;
        }
        boolean container = annotated.getType().isContainerType();
        if (!isFinal(annotated) || isGiven || (container && origin == Origin.NEW)) {
            boolean mayBeDerived = built || (origin == Origin.DERIVED && isFilledBy(field, false));
            return mayBeDerived ? Fate.UNCERTAIN : Fate.UNRESTORED;
        }
        return origin == Origin.FRESH
                        || INDIVIDUAL.matcher(field.getType().getName()).matches()
                        || (container && !creators.canCreateFromObjectWith())
                ? Fate.UNCERTAIN
                : Fate.FINE;
    }

    private boolean hasWiderConstructor(AnnotatedWithParams creator) {
        return Stream.of(members.getRawType().getDeclaredConstructors())
                .anyMatch(each -> !each.isSynthetic() && each.getParameterCount() > creator.getParameterCount());
    }

    /** Also under an alias, or in another case, which the mapper may accept. */
    private boolean isWritten(SettableBeanProperty property) {
        return Stream.concat(Stream.of(property.getFullName()), property.findAliases(context.getConfig()).stream())
                .anyMatch(name -> written.keySet().stream().anyMatch(name.getSimpleName()::equalsIgnoreCase));
    }

    private boolean isFilledBy(Field field, boolean constructorWithParameters) {
        return Stream.of(field.getDeclaringClass().getDeclaredConstructors())
                .anyMatch(
                        each -> (each.getParameterCount() > 0) == constructorWithParameters && uses.fills(each, field));
    }

    private boolean isLeftOut(AnnotatedField field, String name) {
        return ignored.contains(name)
                || ignored.contains(field.getName())
                || isMarked(field)
                || context.getAnnotationIntrospector().findInjectableValue(context.getConfig(), field) != null
                || !isState(field.getAnnotated());
    }

    /** Compilers and bytecode enhancers add fields with a dollar sign. JPA and Spring Data have a {@code Transient}. */
    private boolean isState(Field field) {
        Class<?> type = field.getType();
        boolean isMonitor = type == Object.class && field.getName().matches("(?i).*(lock|mutex|monitor)");
        Origin origin = uses.origin(field);
        boolean isConstant = (type.isEnum() || VALUE.matcher(type.getName()).matches())
                ? origin == Origin.SHARED || origin == Origin.NEW || origin == Origin.LITERAL
                : origin == Origin.LITERAL;
        return !(Modifier.isFinal(field.getModifiers()) && (isMonitor || isConstant))
                && !field.getName().matches(".*\\$.*|serialVersionUID")
                && !TOOL.matcher(type.getName()).matches()
                && Stream.of(field.getAnnotations())
                        .noneMatch(each -> each.annotationType().getSimpleName().equals("Transient"));
    }

    /** Whether a method of another name tells Jackson not to write a field. An ignored conversion of it does not. */
    private boolean leavesOut(AnnotatedMethod method, AnnotatedField field, boolean isIgnored) {
        if (method.getParameterCount() > 0) {
            return (hasAccess(method, Access.WRITE_ONLY)
                            || method.hasAnnotation(JsonAnySetter.class)
                            || method.hasAnnotation(JacksonInject.class))
                    && uses.fills(method.getAnnotated(), field.getAnnotated());
        }
        String property = method.getName().replaceFirst("^(get|is)", "").toLowerCase(Locale.ROOT);
        return isIgnored
                && exposes(method, field)
                && (field.getName().toLowerCase(Locale.ROOT).endsWith(property)
                        || (ClassUtils.isAssignable(method.getRawType(), field.getRawType())
                                && !uses.computes(method.getAnnotated())));
    }

    /** Jackson writes a public getter unless it is told to ignore it. */
    private boolean isIgnoredGetter(AnnotatedMethod method) {
        return method.getParameterCount() == 0
                && (isMarked(method)
                        || (Modifier.isPublic(method.getModifiers())
                                && method.getName().matches(isFlag(method) ? "(get|is).+" : "get.+")
                                && !isWritten(method)));
    }

    private boolean isWritten(AnnotatedMethod method) {
        return written.values().stream()
                .anyMatch(property -> property.getMember() instanceof AnnotatedMethod getter
                        && getter.getName().equals(method.getName()));
    }

    private boolean isMarked(AnnotatedMember member) {
        return context.getAnnotationIntrospector().hasIgnoreMarker(context.getConfig(), member);
    }

    /** Whether a property is set, is read in another way, or is not to be read. */
    private boolean isRead(BeanPropertyWriter property) {
        return settable.test(property.getName())
                || ignored.contains(property.getName())
                || property.isUnwrapping()
                || property instanceof AnyGetterWriter
                || hasAccess(property.getMember(), Access.READ_ONLY);
    }

    private boolean reads(AnnotatedMethod getter, AnnotatedField field) {
        return uses.readBy(getter.getAnnotated()).contains(field.getName());
    }

    /** Whether a getter returns a field in some form. A flag, or the sum of a list, is only derived from it. */
    private boolean exposes(AnnotatedMethod getter, AnnotatedField field) {
        Set<String> read = uses.readBy(getter.getAnnotated());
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

    private Stream<AnnotatedMethod> methods() {
        return StreamSupport.stream(members.memberMethods().spliterator(), false);
    }

    private static boolean hasAccess(@Nullable AnnotatedMember member, Access access) {
        JsonProperty annotation = member == null ? null : member.getAnnotation(JsonProperty.class);
        return annotation != null && annotation.access() == access;
    }

    private static boolean isFinal(AnnotatedField field) {
        return Modifier.isFinal(field.getModifiers());
    }

    private static boolean isFlag(AnnotatedMember member) {
        return ClassUtils.isAssignable(Boolean.class, member.getRawType())
                || member.getRawType() == AtomicBoolean.class;
    }
}
