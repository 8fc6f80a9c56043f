package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;

/**
 * A parameter to which a converter converts the payload.
 *
 * @param type of the parameter
 * @param nullable whether it may be null
 */
public record ConvertedPayload(PayloadConverter converter, Type type, boolean nullable) {

    private static final ResolvableType OPTIONAL_TEXT =
            ResolvableType.forClassWithGenerics(Optional.class, String.class);

    /** The value. Throws {@link PayloadException} if the payload cannot be converted. */
    public @Nullable Object of(ByteBuffer payload) throws PayloadException {
        ByteBuffer unread = payload.duplicate();
        Object value;
        try {
            value = converter.convert(payload, type);
        } catch (Exception e) {
            value = convertFallback(unread, e);
        }
        if (value == null && !nullable) {
            throw new PayloadException("null is not a " + type.getTypeName(), null);
        }
        return value;
    }

    /** Reads what the converter cannot: null is sent as an empty payload, and text is not sent as JSON. */
    private @Nullable Object convertFallback(ByteBuffer payload, Exception failure) throws PayloadException {
        ResolvableType declared = ResolvableType.forType(type);
        boolean optional = declared.toClass() == Optional.class;
        if (!payload.hasRemaining() && (optional || nullable)) {
            return optional ? Optional.empty() : null;
        }
        if (OPTIONAL_TEXT.isAssignableFrom(declared)) {
            return Optional.of(RawPayload.text(payload));
        }
        throw new PayloadException("not a " + type.getTypeName(), failure);
    }
}
