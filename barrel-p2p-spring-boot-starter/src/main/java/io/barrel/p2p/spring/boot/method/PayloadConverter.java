package io.barrel.p2p.spring.boot.method;

import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Converts the payloads of broadcasts and messages to objects. Called by many threads at the same time.
 *
 * <p>The default converter uses the application's {@code JsonMapper}. Nodes may enable different Jackson features,
 * except {@code USE_ANNOTATIONS}, and {@code WRAP_ROOT_VALUE} with {@code UNWRAP_ROOT_VALUE}. Settings that affect
 * names must be identical: the naming strategy, visibility, default typing, and {@code WRITE_ENUMS_USING_TO_STRING} for
 * enums that override {@code toString}. With {@code WRITE_ENUMS_USING_INDEX}, add enum values at the end.
 * {@code @JsonView} on a method has no effect. Default typing covers fields only: a payload that is itself a list, a
 * generic object or an interface is then rejected, or read without its elements.
 *
 * <p>{@code @JsonSetter(nulls = Nulls.AS_EMPTY)} reads a missing list as empty. An unknown enum value or subtype, or a
 * number that does not fit, is a failure, unless an annotation such as {@code @JsonEnumDefaultValue} names a default.
 */
@FunctionalInterface
public interface PayloadConverter {

    /**
     * Converts a payload to an object. Any member may have sent it, so it must not decide which class is created.
     *
     * @param payload read-only, from position to limit; the converter may change its position and limit
     * @param type the declared type of the method's parameter
     * @return an instance of that type; null counts as a failure
     * @throws IOException if the payload cannot be read as that type; a {@link RuntimeException} means the same
     */
    @Nullable
    Object convert(ByteBuffer payload, Type type) throws IOException;
}
