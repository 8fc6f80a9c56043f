package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.spring.boot.internal.support.ContextHierarchy;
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

    private static final String MULTICASTER = AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME;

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

        boolean hasNode = context.getBeanNamesForType(BarrelP2p.class).length > 0;
        ApplicationContext parent = hasNode ? context.getParent() : null;
        subscription = node.subscribe(NodeEvent.class, event -> publish(event, parent));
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

    private void publish(NodeEvent event, @Nullable ApplicationContext parent) {
        NodeApplicationEvent<NodeEvent> carrier = new NodeApplicationEvent<>(context, event);
        if (!publishToEachListener(carrier, context)) {
            ApplicationEventMulticaster multicaster = context.getBean(MULTICASTER, ApplicationEventMulticaster.class);
            ApplicationCode.run(() -> multicaster.multicastEvent(carrier, carrier.getResolvableType()), failure -> {
                logger.atError()
                        .setCause(failure)
                        .addKeyValue("eventText", event)
                        .log("An ApplicationListener failed on {}; the @EventListener methods are still called", event);
                methods.invokeRemaining(carrier);
            });
        }
        ApplicationContext ancestor = parent;
        while (ancestor != null && publishToEachListener(carrier, ancestor)) {
            ancestor = ancestor.getParent();
        }
        if (ancestor != null) {
            ancestor.publishEvent(carrier);
        }
    }

    /** Returns false, and does nothing, if the application has given the context a multicaster of its own. */
    private static boolean publishToEachListener(NodeApplicationEvent<?> event, ApplicationContext context) {
        if (context instanceof AbstractApplicationContext plain && !plain.containsBeanDefinition(MULTICASTER)) {
            ApplicationCode.multicast(
                    () -> NodeEventMulticaster.of(plain).multicastEvent(event, event.getResolvableType()));
            return true;
        }
        return false;
    }

    @Override
    public void destroy() {
        if (subscription != null) {
            subscription.close();
        }
    }
}
