package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.internal.base.text.Redaction;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.support.ConversionFailures;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes and reads calls and results as JSON. A call is <code>{"method":"price","arguments":["tea"]}</code>; a result
 * is the value, {@code null} for {@code void}. Types are those that the methods declare; the JSON contains no types.
 * Any thread may call it; the warnings that were logged are in a concurrent set.
 */
final class JsonCalls {

    private final JacksonPayloadConverter values;
    private final Set<Class<?>> warnings = ConcurrentHashMap.newKeySet();

    JsonCalls(JsonMapper mapper, BeanFactory beans) {
        this.values = new JacksonPayloadConverter(mapper, beans);
    }

    /** Refuses or reports the types of a method that do not survive JSON, where it is offered or called. */
    void check(ServiceMethod method, boolean offered) {
        String owner = "The service method " + ClassUtils.getQualifiedMethodName(method.method());
        method.parameters().forEach(parameter -> values.check().require(owner, parameter, offered));
        values.check().require(owner, method.returned().type(), !offered);
        exceptions(method).check();
    }

    /** Writes a call with an argument per parameter. Throws a {@code JacksonException} if one cannot be written. */
    ByteBuffer call(ServiceMethod method, @Nullable Object[] arguments) {
        List<ByteBuffer> written = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            try {
                written.add(values.write(arguments[i], method.parameters().get(i)));
            } catch (RuntimeException e) {
                throw redacted(e);
            }
        }
        return CallEnvelope.write(new Call(method.method().getName(), written));
    }

    /** Reads an argument as the given type. */
    @Nullable
    Object argument(Call call, int index, Type type) throws PayloadException {
        try {
            return values.convert(call.arguments().get(index), type);
        } catch (RuntimeException e) {
            throw new PayloadException(
                    "argument " + (index + 1) + " of " + call.method() + " is not a " + type.getTypeName(), e);
        }
    }

    /** Writes the result of a method. Throws a {@code JacksonException} if it cannot be written. */
    ByteBuffer result(@Nullable Object value, Type type) {
        return values.write(value, type);
    }

    /** The exceptions that a method declares. */
    DeclaredExceptions exceptions(ServiceMethod method) {
        return new DeclaredExceptions(method, values, warnings);
    }

    /** Reads the result of a method. Throws a {@code JacksonException} if that is not of the type. */
    @Nullable
    Object result(ByteBuffer reply, Type type) {
        try {
            return type == void.class || type == Void.class ? null : values.convert(reply, type);
        } catch (RuntimeException e) {
            throw redacted(e);
        }
    }

    /** If the caller does not catch it, it is logged, for example by its web server. */
    private static RuntimeException redacted(RuntimeException failure) {
        return Redaction.isOff() ? failure : new RedactedJsonException(ConversionFailures.redact(failure));
    }

    private static final class RedactedJsonException extends DatabindException implements Redaction.Redacted {

        private static final long serialVersionUID = 1L;

        RedactedJsonException(Throwable redacted) {
            super((JsonParser) null, redacted.getMessage(), redacted);
        }
    }

    /**
     * A call.
     *
     * @param method name of the method
     * @param arguments a complete JSON text for each
     */
    record Call(String method, List<ByteBuffer> arguments) {

        Signature signature() {
            return new Signature(method, arguments.size());
        }
    }
}
