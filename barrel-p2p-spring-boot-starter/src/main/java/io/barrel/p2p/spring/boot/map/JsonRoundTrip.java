package io.barrel.p2p.spring.boot.map;

import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * Finds what is lost when Jackson reads an object back, and suggests a fix. Its messages name classes only: Jackson's
 * own messages quote the content. Any thread.
 */
final class JsonRoundTrip {

    private static final ByteBuffer NO_PROPERTIES = StandardCharsets.UTF_8.encode("{}");

    private final JacksonPayloadConverter converter;
    private final Type type;
    private final Consumer<Class<?>> onLoss;

    JsonRoundTrip(JacksonPayloadConverter converter, Type type, Consumer<Class<?>> onLoss) {
        this.converter = converter;
        this.type = type;
        this.onLoss = onLoss;
    }

    /** Reads the JSON of an object. Returns why the object is refused; empty if it is accepted. */
    Optional<String> verify(Object written, ByteBuffer json) {
        Object read;
        try {
            read = converter.convert(json, type);
        } catch (JacksonException e) {
            return Optional.of(explain(written, e));
        }
        return read == null ? Optional.of(explain(written, null)) : compare(written, json, read);
    }

    private Optional<String> compare(Object written, ByteBuffer json, Object read) {
        boolean sameClass = written.getClass() == read.getClass();
        if (sameClass && written.equals(read)) {
            return Optional.empty();
        }
        if (sameClass && json.equals(NO_PROPERTIES) && differInAField(written, read)) {
            return Optional.of(written.getClass().getTypeName() + " is written as {}, so all its fields are lost."
                    + " Add getters, annotate the fields with @JsonProperty, or make it a record");
        }
        ByteBuffer again;
        try {
            again = converter.write(read, read.getClass());
        } catch (DatabindException e) {
            // A getter needs a field that is not serialized. The object can be read all the same.
            return Optional.empty();
        }
        if (again.equals(json)) {
            return Optional.empty();
        }
        try {
            // The ordinary read leaves out unknown subtypes, which are meant to come from another release.
            converter.convertStrictly(json, type);
        } catch (DatabindException e) {
            return Optional.of(explain(written, e));
        }
        if (properties(again) < properties(json)) {
            onLoss.accept(written.getClass());
        }
        return Optional.empty();
    }

    private static boolean differInAField(Object written, Object read) {
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                written.getClass(),
                fields::add,
                field -> !Modifier.isStatic(field.getModifiers())
                        && !Modifier.isTransient(field.getModifiers())
                        && field.trySetAccessible());
        return fields.stream()
                .anyMatch(field -> !Objects.deepEquals(
                        ReflectionUtils.getField(field, written), ReflectionUtils.getField(field, read)));
    }

    /** Counts the properties at all depths: each has one colon outside of strings. */
    private static int properties(ByteBuffer json) {
        int count = 0;
        boolean inString = false;
        boolean escaped = false;
        for (int i = json.position(); i < json.limit(); i++) {
            byte next = json.get(i);
            if (next == '"' && !escaped) {
                inString = !inString;
            } else if (next == ':' && !inString) {
                count++;
            }
            escaped = next == '\\' && !escaped;
        }
        return count;
    }

    /** The cause and the fix for a failure to read an object back. */
    private String explain(Object written, @Nullable JacksonException failure) {
        if (failure instanceof InvalidTypeIdException e) {
            return "a subtype of " + name(e.getBaseType()) + " is not known to Jackson. List every subtype in"
                    + " @JsonSubTypes";
        }
        if (failure instanceof ValueInstantiationException e) {
            return "the constructor of " + name(e.getType()) + " rejects what was serialized. Make each of its"
                    + " parameters a JSON property of the same name";
        }
        if (failure instanceof InvalidDefinitionException e && e.getType() != null) {
            return e.getType().isAbstract()
                    ? name(e.getType()) + " is an interface or an abstract class without type information. Annotate"
                            + " it with @JsonTypeInfo and @JsonSubTypes, or declare a concrete type"
                    : "Jackson has no usable constructor or deserializer for " + name(e.getType()) + ". Make it a"
                            + " record, add a constructor without parameters, or annotate one with @JsonCreator";
        }
        String target = failure instanceof MismatchedInputException e && e.getTargetType() != null
                ? e.getTargetType().getTypeName()
                : type.getTypeName();
        return "what is written for a " + written.getClass().getTypeName() + " cannot be deserialized as " + target
                + ". Declare the map with the type of its entries, and give that type a constructor or @JsonCreator"
                + " that accepts its own JSON";
    }

    private static String name(JavaType type) {
        return type.getRawClass().getTypeName();
    }
}
