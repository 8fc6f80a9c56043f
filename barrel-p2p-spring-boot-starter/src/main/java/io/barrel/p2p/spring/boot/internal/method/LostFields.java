package io.barrel.p2p.spring.boot.internal.method;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonIdentityReference;
import io.barrel.p2p.spring.boot.internal.support.LostStateException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.ReferenceTypeSerializer;
import tools.jackson.databind.ser.std.StdContainerSerializer;
import tools.jackson.databind.type.CollectionType;
import tools.jackson.databind.type.MapType;

/**
 * Refuses the classes that lose state. It gives each lost field a property that fails when it is written. So other
 * classes cost nothing, the class is found at any depth, and an annotation where it is used can still leave the field
 * out. Any thread.
 */
@SuppressWarnings("serial") // never serialized
final class LostFields extends ValueSerializerModifier {

    /** A writer with this attribute leaves lost fields out, as Jackson does. */
    static final String TOLERATED = "barrel-p2p-lost-fields-tolerated";

    private final Function<JavaType, JsonShape> shapes;
    private final Predicate<Class<?>> ofApplication;

    private LostFields(Function<JavaType, JsonShape> shapes, Predicate<Class<?>> ofApplication) {
        this.shapes = shapes;
        this.ofApplication = ofApplication;
    }

    /** A copy of the mapper that writes the same bytes, or throws {@link LostStateException}. */
    static JsonMapper refusedBy(
            JsonMapper mapper, Function<JavaType, JsonShape> shapes, Predicate<Class<?>> ofApplication) {
        LostFields modifier = new LostFields(shapes, ofApplication);
        return mapper.rebuild()
                .addModule(new SimpleModule("barrel-p2p-lost-fields").setSerializerModifier(modifier))
                .build();
    }

    @Override
    public List<BeanPropertyWriter> orderProperties(
            SerializationConfig config, BeanDescription.Supplier description, List<BeanPropertyWriter> properties) {
        JsonShape shape = shapes.apply(description.getType());
        List<Field> lost = lost(shape);
        List<BeanPropertyWriter> all = new ArrayList<>(properties);
        shape.hidden.stream()
                .filter(field -> lost.contains(field.getMember().getMember()))
                .forEach(field -> all.add(new Lost(field, field.getFullName(), shape.loses(lost))));
        return all;
    }

    @Override
    public ValueSerializer<?> modifyCollectionSerializer(
            SerializationConfig config,
            CollectionType type,
            BeanDescription.Supplier description,
            ValueSerializer<?> serializer) {
        return refusing(type, serializer);
    }

    @Override
    public ValueSerializer<?> modifyMapSerializer(
            SerializationConfig config,
            MapType type,
            BeanDescription.Supplier description,
            ValueSerializer<?> serializer) {
        return refusing(type, serializer);
    }

    private ValueSerializer<?> refusing(JavaType container, ValueSerializer<?> serializer) {
        if (!ofApplication.test(container.getRawClass())) {
            return serializer;
        }
        JsonShape shape = shapes.apply(container);
        List<Field> lost = lost(shape);
        return lost.isEmpty() ? serializer : new OnlyElements(serializer, shape.loses(lost));
    }

    private List<Field> lost(JsonShape shape) {
        return shape.unwritten.stream()
                .filter(field -> ofApplication.test(field.getDeclaringClass()))
                .toList();
    }

    private static void refuse(JsonGenerator json, SerializationContext context, String reason) {
        if (context.getAttribute(TOLERATED) == null) {
            throw new LostStateException(json, reason);
        }
    }

    /** The cause and the fix if such a mapper refuses a declared type, one of its subtypes, or a type within them. */
    static Optional<String> find(JsonMapper refusing, JavaType type) {
        return JacksonContexts.writing(refusing).flatMap(context -> new Search(context).in(type, null, null));
    }

    private static final class Lost extends BeanPropertyWriter {

        private final String reason;

        Lost(BeanPropertyWriter field, PropertyName name, String reason) {
            super(field, name);
            this.reason = reason;
        }

        @Override
        protected BeanPropertyWriter _new(PropertyName name) {
            return new Lost(this, name, reason);
        }

        @Override
        public void serializeAsProperty(Object bean, JsonGenerator json, SerializationContext context) {
            refuse(json, context, reason);
        }

        @Override
        public void serializeAsElement(Object bean, JsonGenerator json, SerializationContext context) {
            serializeAsProperty(bean, json, context);
        }
    }

    private static final class OnlyElements extends ValueSerializer<Object> {

        private final ValueSerializer<Object> elements;
        private final String reason;

        @SuppressWarnings("unchecked") // gets only the values that the serializer would get
        OnlyElements(ValueSerializer<?> elements, String reason) {
            this.elements = (ValueSerializer<Object>) elements;
            this.reason = reason;
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, BeanProperty property) {
            return new OnlyElements(elements.createContextual(context, property), reason);
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializationContext context) {
            refuse(json, context, reason);
            elements.serialize(value, json, context);
        }

        @Override
        public void serializeWithType(
                Object value, JsonGenerator json, SerializationContext context, TypeSerializer types) {
            refuse(json, context, reason);
            elements.serializeWithType(value, json, context, types);
        }
    }

    /** Follows the serializers, so it ends at one of the application. What it misses is refused when it is written. */
    private static final class Search {

        private final SerializationContext context;
        private final Set<List<Object>> seen = new HashSet<>();

        Search(SerializationContext context) {
            this.context = context;
        }

        Optional<String> in(JavaType type, @Nullable ValueSerializer<?> assigned, @Nullable BeanProperty property) {
            if (seen.size() >= PayloadCheck.MAX_TYPES
                    || !seen.add(List.of(type, property == null ? "" : property.getMember()))) {
                return Optional.empty();
            }
            ValueSerializer<?> serializer =
                    assigned != null ? assigned : context.findPrimaryPropertySerializer(type, property);
            if (serializer instanceof OnlyElements container) {
                return Optional.of(container.reason);
            }
            if (serializer instanceof StdContainerSerializer<?> container && type.hasContentType()) {
                return in(type.getContentType(), container.getContentSerializer(), property);
            }
            if (serializer instanceof ReferenceTypeSerializer<?> && isPlain(property)) {
                return in(type.getContentType(), null, property);
            }
            // A subclass of an abstract class may have the getters.
            Stream<Optional<String>> own = type.isAbstract()
                    ? Stream.empty()
                    : JsonShape.properties(serializer).stream().map(this::in);
            Stream<Optional<String>> ofSubtypes = assigned != null || !isPlain(property)
                    ? Stream.empty()
                    : JsonShape.subtypes(context, type).map(subtype -> in(subtype, null, property));
            return Stream.concat(own, ofSubtypes).flatMap(Optional::stream).findFirst();
        }

        private Optional<String> in(BeanPropertyWriter property) {
            if (property instanceof Lost lost) {
                return Optional.of(lost.reason);
            }
            // These may leave out a field, or the whole object.
            return property.getMember() == null
                            || !ObjectUtils.isEmpty(property.getViews())
                            || property.getAnnotation(JsonIdentityReference.class) != null
                            || property.getAnnotation(JsonFilter.class) != null
                    ? Optional.empty()
                    : in(
                            Objects.requireNonNullElse(property.getSerializationType(), property.getType()),
                            property.getSerializer(),
                            property);
        }

        private static boolean isPlain(@Nullable BeanProperty property) {
            return property == null || property.getAnnotation(JsonSerialize.class) == null;
        }
    }
}
