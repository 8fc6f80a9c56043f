package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.internal.protocol.rpc.MessageChecks;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.MethodArguments;
import io.barrel.p2p.spring.boot.internal.method.MethodRegistrar;
import io.barrel.p2p.spring.boot.internal.method.ReplyWriter;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

/** Registers the {@link P2pHandler} methods of all beans. */
public final class P2pHandlerRegistrar extends MethodRegistrar<P2pHandler> {

    private static final String ADDRESS_REMEDY =
            "Give @P2pHandler an address, such as @P2pHandler(\"prices\") or @P2pHandler(\"${app.address}\").";

    private final Supplier<Messaging> messaging;
    private final Supplier<@Nullable PayloadConverter> converter;
    private final Supplier<@Nullable PayloadWriter> writer;
    private final Map<String, HandlerMethod> handlers = new LinkedHashMap<>();

    /**
     * Creates a registrar.
     *
     * @param beans the beans whose methods are searched
     * @param messaging resolved only if there is a handler
     * @param converter converts payloads to parameters; null if there is none
     * @param writer writes the return values of handlers as replies; null if there is none
     * @param phase when to register: before the phase of the node
     */
    public P2pHandlerRegistrar(
            ConfigurableListableBeanFactory beans,
            Supplier<Messaging> messaging,
            Supplier<@Nullable PayloadConverter> converter,
            Supplier<@Nullable PayloadWriter> writer,
            int phase) {
        super(beans, P2pHandler.class, phase);
        this.messaging = messaging;
        this.converter = converter;
        this.writer = writer;
    }

    @Override
    protected void found(Map<AnnotatedMethod, P2pHandler> methods) {
        MethodArguments<Message> arguments = new MethodArguments<>(
                Message.class, Message::from, message -> message.payload().duplicate(), Message::context, converter);
        ReplyWriters replies = new ReplyWriters(writer);
        methods.forEach((method, annotation) -> {
            String address = method.resolveDestination(
                    "address", annotation.address(), MessageChecks::requireUserAddress, ADDRESS_REMEDY);
            ReplyWriter reply = replies.of(method);
            HandlerMethod handler = new HandlerMethod(method.bind(arguments.of(method)), reply, annotation.ordered());
            HandlerMethod other = handlers.putIfAbsent(address, handler);
            if (other != null) {
                throw method.invalid(
                        "handles messages to '" + address + "', and so does " + other.name(),
                        "Give each its own address.");
            }
        });
    }

    @Override
    protected void registerAll() {
        handlers.forEach((address, handler) ->
                register(handler.name(), () -> messaging.get().handle(address, handler)));
    }

    @Override
    protected P2pHandlerRegistrar of(ConfigurableApplicationContext child) {
        return new P2pHandlerRegistrar(child.getBeanFactory(), messaging, converter, writer, getPhase());
    }
}
