package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.PayloadException;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.support.DefaultConversionService;

/**
 * A parameter with {@code @Header} or {@code @Headers} of Spring Messaging, which receives pairs of the context that
 * was sent with the payload. The annotations are looked up by name, because that library is optional.
 *
 * @param name name of the header; null for all headers
 * @param defaultValue default for a missing header; null if there is none
 * @param type type of the parameter
 * @param nullable whether it may be null
 */
record HeaderParameter(@Nullable String name, @Nullable String defaultValue, Class<?> type, boolean nullable) {

    private static final String ANNOTATIONS = "org.springframework.messaging.handler.annotation.";

    /** Reads the annotations of a parameter; null if it has neither. */
    static @Nullable HeaderParameter of(Parameter parameter, Class<?> type, boolean nullable) {
        MergedAnnotations annotations = MergedAnnotations.from(parameter);
        if (annotations.isPresent(ANNOTATIONS + "Headers")) {
            return new HeaderParameter(null, null, type, nullable);
        }
        MergedAnnotation<?> header = annotations.get(ANNOTATIONS + "Header");
        if (!header.isPresent()) {
            return null;
        }
        String name = header.getString("name");
        String defaultValue = header.hasNonDefaultValue("defaultValue") ? header.getString("defaultValue") : null;
        return new HeaderParameter(
                name.isEmpty() ? parameter.getName() : name,
                defaultValue,
                type,
                nullable || !header.getBoolean("required"));
    }

    /** Whether the payload may be missing for a parameter. */
    static boolean isOptionalPayload(Parameter parameter) {
        MergedAnnotation<?> payload = MergedAnnotations.from(parameter).get(ANNOTATIONS + "Payload");
        return payload.isPresent() && !payload.getBoolean("required");
    }

    /** Whether a type is a message of Spring Messaging. */
    static boolean isMessage(Type type) {
        return ResolvableType.forType(type).toClass().getName().startsWith("org.springframework.messaging.Message");
    }

    /** The argument. Throws {@link PayloadException} if there is none. */
    @Nullable
    Object of(Map<String, String> context) throws PayloadException {
        Object value = name == null ? context : context.getOrDefault(name, defaultValue);
        if (type == Optional.class) {
            return Optional.ofNullable(value);
        }
        if (value == null) {
            if (nullable && !type.isPrimitive()) {
                return null;
            }
            throw new PayloadException("there is no header '" + name + "'", null);
        }
        try {
            return DefaultConversionService.getSharedInstance().convert(value, type);
        } catch (ConversionException e) {
            throw new PayloadException("the header '" + name + "' is not a " + type.getTypeName(), null);
        }
    }
}
