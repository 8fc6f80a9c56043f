package io.barrel.p2p.spring.boot.internal.method;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.deser.std.ContainerDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleAbstractTypeResolver;
import tools.jackson.databind.module.SimpleModule;

/** Reads a {@link Set} as a {@link LinkedHashSet}, so that its order arrives. Any thread. */
@SuppressWarnings("serial") // never serialized
final class OrderedSets extends SimpleAbstractTypeResolver {

    private final JsonMapper original;

    private OrderedSets(JsonMapper original) {
        this.original = original;
    }

    /** For a copy of the mapper. Sets for which it has a class or a deserializer of its own stay as they are. */
    static SimpleModule of(JsonMapper mapper) {
        return new SimpleModule("barrel-p2p-ordered-sets").setAbstractTypes(new OrderedSets(mapper));
    }

    @Override
    public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
        // A specialized type would lose what annotations say about the elements.
        return type.hasRawClass(Set.class) && hasDefaultClass(type)
                ? config.getTypeFactory()
                        .constructCollectionType(LinkedHashSet.class, type.getContentType())
                        .withHandlersFrom(type)
                : null;
    }

    private boolean hasDefaultClass(JavaType set) {
        try {
            return original.deserializationConfig().mapAbstractType(set).hasRawClass(Set.class)
                    && JacksonContexts.reading(original)
                                    .map(context -> context.findNonContextualValueDeserializer(set))
                                    .orElse(null)
                            instanceof ContainerDeserializerBase<?> standard
                    && standard.getValueType().hasRawClass(HashSet.class);
        } catch (DatabindException e) {
            PayloadCheck.logger.debug("The type {} is read as the mapper reads it", set, e);
            return false;
        }
    }
}
