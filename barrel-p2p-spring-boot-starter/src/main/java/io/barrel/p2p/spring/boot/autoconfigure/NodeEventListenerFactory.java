package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Creates the listeners for those {@link EventListener} methods that can receive an event of the node. If one throws on
 * such an event, the exception is logged and the listeners after it are still called, with any multicaster. On other
 * events the exception is thrown as usual. The thread that starts the context adds listeners to a copy-on-write list,
 * which the threads that deliver events read.
 */
final class NodeEventListenerFactory implements EventListenerFactory, Ordered {

    private static final Logger logger = LoggerFactory.getLogger(NodeEventListenerFactory.class);

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();

    /** Just before Spring's default factory, which supports every method. */
    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE - 1;
    }

    @Override
    public boolean supportsMethod(Method method) {
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        Type[] types = listener != null && listener.classes().length > 0
                ? listener.classes()
                : method.getGenericParameterTypes();
        return Stream.of(types).map(ResolvableType::forType).anyMatch(NodeEventListenerFactory::includesNodeEvents);
    }

    /** The node's events are records, and travel as payloads. A type variable counts as its bound. */
    private static boolean includesNodeEvents(ResolvableType declared) {
        Class<?> type =
                (declared.toClass() == PayloadApplicationEvent.class ? declared.getGeneric() : declared).toClass();
        return NodeEvent.class.isAssignableFrom(type)
                || type == Record.class
                || type.isAssignableFrom(NodeApplicationEvent.class);
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        Listener listener = new Listener(beanName, type, method);
        listeners.add(listener);
        return listener;
    }

    /** Calls the methods that were not called because a listener of another kind threw before them. */
    void invokeRemaining(NodeApplicationEvent<?> event) {
        for (Listener listener : listeners) {
            if (listener.supportsEventType(event.getResolvableType())) {
                listener.onApplicationEvent(event);
            }
        }
    }

    static void logFailure(Object listener, NodeApplicationEvent<?> event, Throwable failure) {
        logger.atError()
                .setCause(failure)
                .addKeyValue("eventText", event.getPayload())
                .addKeyValue("listener", listener)
                .log("A listener failed on {}; the other listeners are still called", event.getPayload());
    }

    private static final class Listener extends ApplicationListenerMethodAdapter {

        Listener(String beanName, Class<?> type, Method method) {
            super(beanName, type, method);
        }

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            if (!(event instanceof NodeApplicationEvent<?> carrier)) {
                super.onApplicationEvent(event);
            } else if (carrier.markNotified(this)) {
                // A call of its own, also within the multicaster of an application.
                ApplicationCode.multicast(() -> ApplicationCode.run(
                        () -> super.onApplicationEvent(event), failure -> logFailure(this, carrier, failure)));
            }
        }
    }
}
