package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.impl.TypeWrappedSerializer;

/**
 * Writes objects whose class does not reveal the type of their elements, such as lists. Jackson writes the subtype of
 * an element only if it knows the element type of the list.
 */
final class ErasedTypes {

    private ErasedTypes() {}

    /** Whether a type is a raw generic class or an array of one, which does not reveal the type of its elements. */
    static boolean isErased(Type type) {
        return type instanceof Class<?> raw
                && (raw.getTypeParameters().length > 0 || (raw.isArray() && isErased(raw.componentType())));
    }

    /** The same mapper, but objects of a type with subtypes always include their subtype. */
    static JsonMapper withTypeInfo(JsonMapper mapper) {
        return mapper.rebuild()
                .addModule(new SimpleModule("barrel-p2p-erased-types").setSerializerModifier(new TypeInfoModifier()))
                .build();
    }

    private static final class TypeInfoModifier extends ValueSerializerModifier {

        private static final long serialVersionUID = 1L;

        @Override
        public ValueSerializer<?> modifySerializer(
                SerializationConfig config, BeanDescription.Supplier description, ValueSerializer<?> serializer) {
            return new TypeInfoSerializer(description.getType(), serializer);
        }
    }

    /** Checks whether a type has subtypes, and is then replaced by the serializer that writes it. */
    private static final class TypeInfoSerializer extends ValueSerializer<Object> {

        private final JavaType type;
        private final ValueSerializer<Object> serializer;

        @SuppressWarnings("unchecked") // the serializer is that of the type
        TypeInfoSerializer(JavaType type, ValueSerializer<?> serializer) {
            this.type = type;
            this.serializer = (ValueSerializer<Object>) serializer;
        }

        @Override
        public void resolve(SerializationContext context) {
            serializer.resolve(context);
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
            TypeSerializer subtypes = context.findTypeSerializer(type);
            ValueSerializer<?> contextual = context.handleSecondaryContextualization(serializer, property);
            return subtypes == null ? contextual : new TypeWrappedSerializer(subtypes, contextual);
        }

        @Override
        public void serialize(Object value, JsonGenerator json, SerializationContext context) {
            serializer.serialize(value, json, context);
        }
    }
}
