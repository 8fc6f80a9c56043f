package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/**
 * Reads a declared type such as {@code Page<?>}, whose class is {@code Page<T extends Item>}. The wildcard is read as
 * its bound. If that fails, or drops members that may be those of a subclass, it is read as {@code Object} where the
 * class can hold that: a method may only pass the items on. Immutable.
 *
 * @param bounds those of the wildcards
 */
record WildcardReader(JsonPayloadReader asBound, JsonPayloadReader asObject, Set<Class<?>> bounds) {

    @Nullable
    Object read(ByteBuffer payload) {
        SubclassMembers dropped = new SubclassMembers();
        Object value;
        try {
            value = asBound.with(dropped).read(payload);
        } catch (DatabindException e) {
            try {
                return asObject.read(payload);
            } catch (DatabindException again) {
                e.addSuppressed(again);
                throw e;
            }
        }
        try {
            return dropped.found ? asObject.read(payload) : value;
        } catch (DatabindException e) {
            // The class takes only its bound.
            return value;
        }
    }

    /** Notices unknown members of a bound that can have subclasses, and has no type information to name them. */
    private final class SubclassMembers extends DeserializationProblemHandler {

        private boolean found;

        @Override
        public boolean handleUnknownProperty(
                DeserializationContext context,
                JsonParser parser,
                ValueDeserializer<?> deserializer,
                Object objectOrClass,
                String name) {
            Class<?> type = objectOrClass instanceof Class<?> given ? given : objectOrClass.getClass();
            found = found
                    || (bounds.contains(type)
                            && !Modifier.isFinal(type.getModifiers())
                            && context.findTypeDeserializer(context.constructType(type)) == null);
            return false;
        }
    }
}
