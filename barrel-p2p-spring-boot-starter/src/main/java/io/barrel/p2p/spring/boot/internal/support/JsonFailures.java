package io.barrel.p2p.spring.boot.internal.support;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.core.KotlinDetector;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JacksonException.Reference;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * Says why a class does not survive JSON: the cause, a full stop, and the fix. Jackson's own messages quote values;
 * these name only classes and fields. Any thread.
 */
public final class JsonFailures {

    private static final Pattern NO_CREATOR =
            Pattern.compile("Cannot construct instance of `([^`]+)` \\([^)]*\\): cannot deserialize from Object value");

    /** A class that is written for Jackson 2 looks like one without its serializers and builder. */
    private static final String JACKSON_2 =
            ". Payloads use Jackson 3, so port any serializer, module or databind annotation of Jackson 2";

    private static final String LEAVE_OUT =
            ". Make a field that is not to be sent transient, or annotate it with @JsonIgnore";

    private JsonFailures() {}

    /** Explains a failure; empty unless the class is at fault. */
    public static Optional<String> explain(JacksonException failure) {
        if (failure instanceof LostStateException) {
            return Optional.of(failure.getOriginalMessage());
        }
        if (failure instanceof InvalidTypeIdException e) {
            return Optional.of("a subtype of " + e.getBaseType().getRawClass().getTypeName() + " is not known to"
                    + " Jackson. List every subtype in @JsonSubTypes");
        }
        if (failure instanceof ValueInstantiationException e) {
            return Optional.of("the constructor of " + e.getType().getRawClass().getTypeName() + " rejects what was"
                    + " serialized. Send valid values, and make each parameter a JSON property of the same name");
        }
        if (failure instanceof InvalidDefinitionException e && !(e.processor() instanceof JsonGenerator)) {
            return Optional.ofNullable(e.getType()).map(type -> cannotCreate(type.getRawClass()));
        }
        // Only the message tells a class with the wrong constructors from JSON of the wrong shape.
        Matcher matcher = NO_CREATOR.matcher(failure.getOriginalMessage());
        return matcher.lookingAt() ? Optional.of(noConstructor(matcher.group(1))) : Optional.empty();
    }

    /** For a class of which Jackson cannot create objects. */
    public static String cannotCreate(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers())
                ? type.getTypeName() + " is an interface or an abstract class without type information. Annotate it"
                        + " with @JsonTypeInfo and @JsonSubTypes, or declare a concrete type" + JACKSON_2
                : noConstructor(type.getTypeName())
                        + (KotlinDetector.isKotlinType(type)
                                ? ". Kotlin needs tools.jackson.module:jackson-module-kotlin"
                                : "");
    }

    private static String noConstructor(String type) {
        return "Jackson has no usable constructor or deserializer for " + type + ". Make it a record, add a"
                + " constructor without parameters, or annotate one with @JsonCreator" + JACKSON_2;
    }

    /** For a class with fields that Jackson neither writes nor is told to ignore. */
    public static String loses(Class<?> type, List<Field> fields, boolean writtenEmpty) {
        return type.getTypeName() + (writtenEmpty ? " is written as {}, and" : "") + " loses the value of "
                + names(fields) + ". Add getters, or make it a record" + LEAVE_OUT + JACKSON_2;
    }

    /** For a collection or map with fields of its own. */
    public static String writesOnlyElements(Class<?> type, List<Field> fields) {
        return type.getTypeName() + " is written as its elements, and loses the value of " + names(fields)
                + ". Use a record that holds the collection and the fields" + LEAVE_OUT;
    }

    /** For a class with fields that are in its JSON, but that Jackson cannot set. */
    public static String doesNotRestore(Class<?> type, List<Field> fields) {
        return "Jackson writes a " + type.getTypeName() + ", but cannot set " + names(fields)
                + " when it reads one. Add a setter or a @JsonCreator for the property that is written, or make it a"
                + " record" + LEAVE_OUT + JACKSON_2;
    }

    private static String names(List<Field> fields) {
        return fields.stream().map(field -> "its field " + field.getName()).collect(Collectors.joining(" and "));
    }

    /** For a value that is read as a superclass. */
    public static String losesSubclass(Class<?> value, Class<?> read) {
        return "a " + value.getTypeName() + " is read as a " + read.getTypeName() + ", without its own fields. Annotate"
                + " the superclass with @JsonTypeInfo and @JsonSubTypes";
    }

    /** For a value that the type of its map cannot read. */
    public static String notAnEntry(Class<?> value, Type type) {
        return "what is written for a " + value.getTypeName() + " cannot be deserialized as " + type.getTypeName()
                + ". Declare the map with the type of its entries, and give that type a constructor or @JsonCreator"
                + " that accepts its own JSON" + JACKSON_2;
    }

    /** The path of a failure to write, up to the first reference back to an object on it; empty without a cycle. */
    static List<Reference> cycle(JacksonException failure) {
        List<Reference> path = failure.getPath();
        Set<Object> owners = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Reference> round = path.stream()
                .takeWhile(step -> step.from() instanceof Class || owners.add(step.from()))
                .toList();
        String message = String.valueOf(failure.getOriginalMessage());
        return message.startsWith("Direct self-reference")
                        || (message.contains("nesting depth") && round.size() < path.size())
                ? round
                : List.of();
    }
}
