package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.internal.base.text.Redaction;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSourceResolvable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;
import org.springframework.validation.method.ParameterValidationResult;

/** Formats constraint violations without the rejected values, unless values are shown. */
final class ConstraintMessages {

    /** By name, because Jakarta Validation is not a dependency of the starter. */
    private static final Class<?> VIOLATION = ClassUtils.resolveClassName(
            "jakarta.validation.ConstraintViolation", ConstraintMessages.class.getClassLoader());

    /** In the path of a field, the keys of maps are part of the value. Indexes are not. */
    private static final Pattern KEY = Pattern.compile("\\[(?!\\d*]).*]", Pattern.DOTALL);

    /** Shorter values are in many messages by chance: "must be greater than 0". */
    private static final int MIN_QUOTED = 3;

    private ConstraintMessages() {}

    /** The message for an error, as in {@code item.name must not be blank}. */
    static String of(String argument, ObjectError error) {
        String field = error instanceof FieldError named ? "." + named.getField() : "";
        String path = Redaction.isOff() ? field : KEY.matcher(field).replaceAll("[*]");
        return text(argument + path, error, error.contains(VIOLATION) ? error.unwrap(VIOLATION) : null);
    }

    /** The message for a constraint on a parameter itself. */
    static String of(String argument, ParameterValidationResult result, MessageSourceResolvable error) {
        return text(argument, error, result.unwrap(error, VIOLATION));
    }

    /** If the message quotes the value, the name of the constraint takes its place. */
    private static String text(String path, MessageSourceResolvable error, @Nullable Object violation) {
        String message = String.valueOf(error.getDefaultMessage());
        if (Redaction.isOff() || violation == null || !quotesValue(message, violation)) {
            return path + " " + message;
        }
        String[] codes = Objects.requireNonNull(error.getCodes());
        return path + " violates @" + codes[codes.length - 1];
    }

    private static boolean quotesValue(String message, Object violation) {
        String template = get("getMessageTemplate", violation);
        String value = get("getInvalidValue", violation);
        return template.contains("validatedValue") || (value.length() >= MIN_QUOTED && message.contains(value));
    }

    private static String get(String getter, Object violation) {
        return Objects.toString(ReflectionUtils.invokeMethod(ClassUtils.getMethod(VIOLATION, getter), violation), "");
    }
}
