package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.internal.method.MessageResponder;
import io.barrel.p2p.spring.boot.internal.method.ReplyWriter;
import io.barrel.p2p.spring.boot.internal.method.ReturnType;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes the return values of handler methods as replies, by their type. */
final class ReplyWriters {

    /** Types that need no writer. */
    private static final Map<Type, ReplyWriter> KNOWN = Map.of(
            void.class, value -> MessageResponder.EMPTY,
            Void.class, value -> MessageResponder.EMPTY,
            ByteBuffer.class, required(ByteBuffer.class, buffer -> buffer),
            byte[].class, required(byte[].class, ByteBuffer::wrap),
            String.class, required(String.class, StandardCharsets.UTF_8::encode));

    private final Supplier<@Nullable PayloadWriter> writer;

    /** Creates replies. The writer is resolved only for methods that return other types; null if there is none. */
    ReplyWriters(Supplier<@Nullable PayloadWriter> writer) {
        this.writer = writer;
    }

    private static <T> ReplyWriter required(Class<T> type, Function<T, ByteBuffer> payload) {
        return value -> {
            if (value == null) {
                throw new IOException("null is not a " + type.getTypeName());
            }
            return payload.apply(type.cast(value));
        };
    }

    /**
     * Returns how the replies of a method are written.
     *
     * @throws InvalidMethodException if its return type cannot be sent
     */
    ReplyWriter of(AnnotatedMethod method) {
        ReturnType returned = ReturnType.of(method.returnType());
        if (returned.isNestedAsync()) {
            throw method.invalid(
                    "returns a " + returned.type().getTypeName() + ", which cannot be sent as a reply",
                    "Return the value itself, or a CompletionStage of it.");
        }
        ReplyWriter known = KNOWN.get(returned.type());
        return known == null ? written(method, returned.type()) : known;
    }

    private ReplyWriter written(AnnotatedMethod method, Type type) {
        PayloadWriter present = method.resolveDependency(writer);
        if (present == null) {
            throw method.invalid(
                    "returns a " + type.getTypeName() + ", but there is no PayloadWriter that can write it",
                    "Add spring-boot-starter-jackson (Jackson 3, also beside Jackson 2) so that replies are written as JSON,"
                            + " define a PayloadWriter bean, or return void, byte[], ByteBuffer or String.");
        }
        if (present instanceof JacksonPayloadConverter json) {
            json.check().require(method.sentence(), type, false);
        }
        return ReplyWriter.redacting(value -> present.write(value, type));
    }
}
