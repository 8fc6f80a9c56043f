package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.wire.NodeId;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides by the types of a method's parameters which values they receive from a message or broadcast: the whole
 * object, the node that sent it, or the payload.
 *
 * @param <M> the type that the methods are called for
 */
public final class MethodArguments<M> {

    private final String whole;
    private final Map<Type, MethodArgument<M>> known;
    private final Function<M, ByteBuffer> payload;
    private final Function<M, Map<String, String>> context;
    private final Supplier<@Nullable PayloadConverter> converter;
    private final Map<AnnotatedMethod, ConvertedPayload> payloads = new HashMap<>();

    /**
     * Creates arguments.
     *
     * @param whole the type that the methods are called for
     * @param node returns the node that sent it
     * @param payload returns its payload, in a buffer that the method may use as it likes
     * @param context returns the pairs that were sent with the payload
     * @param converter converts payloads to parameters of other types, resolved only if there are such parameters; null
     *     if there is no converter
     */
    public MethodArguments(
            Class<M> whole,
            Function<M, NodeId> node,
            Function<M, ByteBuffer> payload,
            Function<M, Map<String, String>> context,
            Supplier<@Nullable PayloadConverter> converter) {
        this.whole = whole.getSimpleName();
        this.payload = payload;
        this.context = context;
        this.converter = converter;
        this.known = Map.of(
                whole,
                message -> message,
                NodeId.class,
                node::apply,
                ByteBuffer.class,
                payload::apply,
                byte[].class,
                message -> RawPayload.bytes(payload.apply(message)),
                String.class,
                message -> RawPayload.text(payload.apply(message)));
    }

    /**
     * Returns the arguments of a method.
     *
     * @throws InvalidMethodException if a parameter has a type for which there is no value
     */
    public List<MethodArgument<M>> of(AnnotatedMethod method) {
        List<MethodArgument<M>> arguments = new ArrayList<>();
        boolean converted = false;
        List<Type> types = method.parameterTypes();
        for (int i = 0; i < types.size(); i++) {
            Type type = types.get(i);
            HeaderParameter header = method.header(i);
            MethodArgument<M> argument =
                    header == null ? known.get(type) : message -> header.of(context.apply(message));
            if (argument == null && converted) {
                throw method.invalid(
                        "takes the payload as more than one type, the second being " + type.getTypeName(),
                        "Keep only one of them, or take the " + whole + ".");
            }
            converted |= argument == null;
            arguments.add(argument != null ? argument : converted(method, i, type));
        }
        return arguments;
    }

    /** The parameter of a method to which the payload is converted, once {@link #of} has found it; or null. */
    public @Nullable ConvertedPayload payloadOf(AnnotatedMethod method) {
        return payloads.get(method);
    }

    private MethodArgument<M> converted(AnnotatedMethod method, int index, Type type) {
        PayloadConverter present = method.resolveDependency(converter);
        if (present == null) {
            throw method.invalid(
                    "takes a " + type.getTypeName() + ", but there is no PayloadConverter that can read it",
                    "Add spring-boot-starter-jackson (Jackson 3, also beside Jackson 2) so that payloads are read as JSON,"
                            + " define a PayloadConverter bean, or take " + whole
                            + ", byte[], ByteBuffer, String or NodeId.");
        }
        if (present instanceof JacksonPayloadConverter
                && (ReturnType.isAsyncType(type) || HeaderParameter.isMessage(type))) {
            throw method.invalid(
                    "takes a " + type.getTypeName() + ", which a payload cannot be converted to",
                    "Take the value itself, or the " + whole + ".");
        }
        if (present instanceof JacksonPayloadConverter json) {
            json.check().require(method.sentence(), type, true);
        }
        ConvertedPayload converted = new ConvertedPayload(present, type, method.isNullable(index));
        payloads.put(method, converted);
        return message -> converted.of(payload.apply(message));
    }
}
