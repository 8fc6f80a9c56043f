package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.spring.boot.internal.support.ContextHierarchy;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Publishes every event of the node as an application event, in order, on the node's dispatcher thread: in the context
 * that has the node, in its parents, as Spring does, and also in each child context.
 */
final class P2pEventPublication
        implements SmartInitializingSingleton, ApplicationListener<ContextRefreshedEvent>, DisposableBean {

    private static final Logger logger = LoggerFactory.getLogger(P2pEventPublication.class);

    private final BarrelP2p node;
    private final ApplicationContext context;
    private final NodeEventListenerFactory methods;
    private @Nullable Subscription subscription;

    P2pEventPublication(BarrelP2p node, ApplicationContext context, NodeEventListenerFactory methods) {
        this.node = node;
        this.context = context;
        this.methods = methods;
    }

    /** Subscribes when all listeners are known. The interface makes Spring create it even when beans are lazy. */
    @Override
    public void afterSingletonsInstantiated() {
        ApplicationEventMulticaster multicaster = context.getBean(
                AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, ApplicationEventMulticaster.class);
        boolean hasNode = context.getBeanNamesForType(BarrelP2p.class).length > 0;
        ApplicationContext parent = hasNode ? context.getParent() : null;
        subscription = node.subscribe(NodeEvent.class, event -> publish(event, multicaster, parent));
    }

    /** Called when a context has started. A child without auto-configuration gets events from here. */
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext() instanceof AbstractApplicationContext child
                && ContextHierarchy.isDescendant(child, context.getAutowireCapableBeanFactory())
                && !has(child, P2pEventPublication.class)
                && !has(child, ChildContextEvents.class)
                && child.getBeanFactory() instanceof DefaultSingletonBeanRegistry singletons) {
            ChildContextEvents events = new ChildContextEvents(node, child);
            String name = ChildContextEvents.class.getName();
            singletons.registerSingleton(name, events);
            singletons.registerDisposableBean(name, events);
        }
    }

    private static boolean has(AbstractApplicationContext context, Class<?> type) {
        return context.getBeanFactory().getBeanNamesForType(type, true, false).length > 0;
    }

    private void publish(
            NodeEvent event, ApplicationEventMulticaster multicaster, @Nullable ApplicationContext parent) {
        NodeApplicationEvent<NodeEvent> carrier = new NodeApplicationEvent<>(context, event);
        Consumer<Throwable> log = failure -> logger.atError()
                .setCause(failure)
                .addKeyValue("eventText", event)
                .log("An ApplicationListener failed on {}; the @EventListener methods are still called", event);
        ApplicationCode.run(() -> Multicasters.multicast(multicaster, carrier, log), failure -> {
            log.accept(failure);
            ApplicationCode.multicast(() -> methods.invokeRemaining(carrier));
        });
        publishToAncestors(carrier, parent);
    }

    /** Publishes in a parent and in all contexts above it. Contexts with their own event multicaster use that. */
    private static void publishToAncestors(NodeApplicationEvent<?> event, @Nullable ApplicationContext parent) {
        if (parent instanceof AbstractApplicationContext plain
                && !plain.containsBeanDefinition(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)) {
            ApplicationCode.multicast(
                    () -> NodeEventMulticaster.of(plain).multicastEvent(event, event.getResolvableType()));
            publishToAncestors(event, plain.getParent());
        } else if (parent != null) {
            ApplicationCode.multicast(() -> parent.publishEvent(event));
        }
    }

    @Override
    public void destroy() {
        if (subscription != null) {
            subscription.close();
        }
    }
}
