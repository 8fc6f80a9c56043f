package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Publishes the events of the node to the listeners of a child context without auto-configuration, until it closes.
 * Beans that a parent context has too, as when both scan the same package, get the events only there.
 */
final class ChildContextEvents implements DisposableBean {

    private static final Logger logger = LoggerFactory.getLogger(P2pEventPublication.class);

    private final AbstractApplicationContext child;
    private final NodeEventMulticaster listeners = new NodeEventMulticaster();
    private final Subscription subscription;

    /** Subscribes for a child context that has started. */
    ChildContextEvents(BarrelP2p node, AbstractApplicationContext child) {
        this.child = child;
        Set<String> ofParents = listenersOfParents();
        for (ApplicationListener<?> listener : child.getApplicationListeners()) {
            if (!(listener instanceof SmartApplicationListener smart) || !ofParents.contains(smart.getListenerId())) {
                listeners.addApplicationListener(listener);
            }
        }
        subscription = node.subscribe(NodeEvent.class, this::publish);
    }

    private void publish(NodeEvent event) {
        NodeApplicationEvent<NodeEvent> carrier = new NodeApplicationEvent<>(child, event);
        ApplicationCode.multicast(() -> listeners.multicastEvent(carrier, carrier.getResolvableType()));
    }

    /** The ids of the listener methods of beans that a parent context has too. */
    private Set<String> listenersOfParents() {
        BeanFactory parent = child.getBeanFactory().getParentBeanFactory();
        Set<String> ids = new HashSet<>();
        Set<String> names = new TreeSet<>();
        for (String bean : child.getBeanDefinitionNames()) {
            if (parent != null && parent.containsBean(bean)) {
                Set<String> listeners = listenersOf(bean, parent);
                if (!listeners.isEmpty()) {
                    names.add(bean);
                    ids.addAll(listeners);
                }
            }
        }
        if (!names.isEmpty()) {
            logger.atWarn()
                    .addKeyValue("beanNames", names)
                    .log(
                            "The beans {} of {} do not get the events of the node: its parent has the same beans, and"
                                    + " they are called there",
                            names,
                            child.getDisplayName());
        }
        return ids;
    }

    /** The ids of a bean's methods that listen to events of the node; none if the parent's bean has another type. */
    private Set<String> listenersOf(String bean, BeanFactory parent) {
        try {
            Class<?> type = AutoProxyUtils.determineTargetClass(child.getBeanFactory(), bean);
            if (type == null || !parent.isTypeMatch(bean, type)) {
                return Set.of();
            }
            MethodFilter listens = method -> AnnotatedElementUtils.hasAnnotation(method, EventListener.class);
            return MethodIntrospector.selectMethods(type, listens).stream()
                    .filter(method -> receivesNodeEvents(method, type))
                    .map(method -> new ApplicationListenerMethodAdapter(bean, type, method).getListenerId())
                    .collect(Collectors.toSet());
        } catch (RuntimeException | LinkageError e) {
            logger.debug("Bean '{}' is not searched for listeners: a class that it refers to is missing", bean, e);
            return Set.of();
        }
    }

    private static boolean receivesNodeEvents(Method method, Class<?> bean) {
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        return (listener == null || listener.classes().length == 0)
                ? receivesNodeEvents(ResolvableType.forMethodParameter(method, 0, bean))
                : Stream.of(listener.classes())
                        .map(ResolvableType::forClass)
                        .anyMatch(ChildContextEvents::receivesNodeEvents);
    }

    /** Whether a listener to that type gets events of the node, or the application events that carry them. */
    private static boolean receivesNodeEvents(ResolvableType type) {
        Class<?> named = type.resolve(Object.class);
        Class<?> event = PayloadApplicationEvent.class.isAssignableFrom(named)
                ? type.as(PayloadApplicationEvent.class).getGeneric().resolve(Object.class)
                : named;
        return NodeEvent.class.isAssignableFrom(event)
                || event.isAssignableFrom(NodeEvent.class)
                || event.isAssignableFrom(NodeApplicationEvent.class);
    }

    @Override
    public void destroy() {
        subscription.close();
    }
}
