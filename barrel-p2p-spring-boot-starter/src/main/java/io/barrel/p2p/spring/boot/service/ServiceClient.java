package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.method.ReplyReader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Handles the calls of a client. */
final class ServiceClient implements InvocationHandler {

    private static final Object[] NO_ARGUMENTS = {};

    private final String type;
    private final String service;
    private final Map<Signature, ServiceMethod> methods;
    private final JsonCalls calls;
    private final Request request;
    private final ServiceRegistry registry;
    private final Supplier<String> notOffered;

    /**
     * Creates a client.
     *
     * @param type name of its interface, for {@code toString()}
     * @param request calls the service
     * @param registry sends the messages without a reply
     * @param notOffered what is added to the message if nobody offers the service
     */
    ServiceClient(
            String type,
            String service,
            Map<Signature, ServiceMethod> methods,
            JsonCalls calls,
            Request request,
            ServiceRegistry registry,
            Supplier<String> notOffered) {
        this.type = type;
        this.service = service;
        this.methods = methods;
        this.calls = calls;
        this.request = request;
        this.registry = registry;
        this.notOffered = notOffered;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given) throws Throwable {
        @Nullable Object[] arguments = given == null ? NO_ARGUMENTS : given;
        if (method.getDeclaringClass() == Object.class) {
            return ofObject(proxy, method, arguments);
        }
        if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        ServiceMethod called = Objects.requireNonNull(methods.get(Signature.of(method)));
        ByteBuffer payload = calls.call(called, arguments);
        if (called.oneWay()) {
            // The node reports a failure.
            registry.cast(service, payload);
            return null;
        }
        CompletionStage<ByteBuffer> reply = request.send(payload, called.idempotent());
        Type type = called.returned().type();
        return called.returned().async()
                ? ReplyReader.from(reply, result -> calls.result(result, type), failure -> translate(called, failure))
                : now(called, reply);
    }

    private Throwable translate(ServiceMethod called, Throwable failure) {
        return failure instanceof NoSuchServiceException missing
                ? missing.withHint(notOffered.get())
                : calls.exceptions(called).read(failure);
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private Object ofObject(Object proxy, Method method, @Nullable Object[] arguments) {
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> type + " client of " + service;
        };
    }

    private @Nullable Object now(ServiceMethod called, CompletionStage<ByteBuffer> reply) throws Throwable {
        try {
            return calls.result(
                    reply.toCompletableFuture().get(), called.returned().type());
        } catch (ExecutionException e) {
            throw translate(called, ReplyReader.cause(e));
        } catch (InterruptedException e) {
            reply.toCompletableFuture().cancel(true);
            Thread.currentThread().interrupt();
            CancellationException cancellation =
                    new CancellationException("interrupted while " + called.text() + " of " + service + " was called");
            cancellation.initCause(e);
            throw cancellation;
        }
    }

    /** Calls a service. */
    @FunctionalInterface
    interface Request {

        CompletionStage<ByteBuffer> send(ByteBuffer payload, boolean idempotent);
    }
}
