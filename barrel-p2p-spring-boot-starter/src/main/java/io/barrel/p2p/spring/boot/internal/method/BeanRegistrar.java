package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.spring.boot.internal.support.ContextHierarchy;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Registers the annotated beans of a context with the node. They are found and checked once all singletons exist, and
 * registered from the start to the stop of the given phase.
 *
 * <p>A child context without auto-configuration has no such registrar and gets one when it has started.
 *
 * <p>The threads that refresh, start and stop the context use it, one after the other. Any thread may read the volatile
 * {@code running}.
 */
public abstract class BeanRegistrar
        implements SmartInitializingSingleton, SmartLifecycle, ApplicationListener<ContextRefreshedEvent> {

    private final ConfigurableListableBeanFactory beans;
    private final Class<? extends Annotation> annotation;
    private final int phase;
    private final RelatedContexts others;
    private final List<Subscription> subscriptions = new ArrayList<>();
    private volatile boolean running;
    private boolean added;
    private Set<String> skipped = Set.of();

    /**
     * Creates a registrar.
     *
     * @param beans the beans that are searched
     * @param annotation the annotation to look for, on classes or methods
     * @param phase the phase in which to register
     */
    @SuppressWarnings("this-escape") // the callback is not called during construction
    protected BeanRegistrar(ConfigurableListableBeanFactory beans, Class<? extends Annotation> annotation, int phase) {
        this.beans = beans;
        this.annotation = annotation;
        this.phase = phase;
        this.others = new RelatedContexts(this, beans, annotation);
    }

    /**
     * Checks a bean that may have the annotation.
     *
     * @param bean its name
     * @param type its class behind its proxies
     * @throws InvalidMethodException if the bean or one of its methods does not fit the annotation
     */
    protected abstract void scan(String bean, Class<?> type);

    /** As {@link #scan}, for a bean of the parent context that no registrar serves. */
    protected void scanInParent(String bean, Class<?> type) {
        // A warning names it.
    }

    /** Calls {@link #register} for everything that the beans offer, at each start. */
    protected abstract void registerAll();

    /** Creates the same registrar for the beans of a child context. */
    protected abstract BeanRegistrar of(ConfigurableApplicationContext child);

    /** Makes this the registrar of a child context without auto-configuration. Inert annotations must not fail it. */
    void skip(Set<String> names) {
        added = true;
        skipped = names;
    }

    /** Checks all beans. Throws {@link InvalidMethodException} if one does not fit its annotation. */
    @Override
    public void afterSingletonsInstantiated() {
        new AnnotatedBeans(beans, annotation).forEachCandidate((bean, type) -> {
            if (!skipped.contains(bean)) {
                scan(bean, type);
            }
        });
        if (!added) {
            others.warnOfParent();
        }
    }

    /** Called when a context has started, which may be a child. */
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (event.getApplicationContext() instanceof ConfigurableApplicationContext context
                && ContextHierarchy.isDescendant(context, beans)) {
            others.addTo(context);
        }
    }

    @Override
    public void start() {
        running = true;
        try {
            registerAll();
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    /**
     * Registers something that a bean offers, such as a handler or a service, until the stop.
     *
     * @param name its name in log lines
     * @param registration throws {@link IllegalStateException} if its address or name is taken
     */
    protected final void register(String name, Supplier<Subscription> registration) {
        try {
            subscriptions.add(registration.get());
        } catch (IllegalStateException e) {
            if (!added) {
                throw new InvalidMethodException(
                        name + " cannot be called, because its address or name is taken: " + e.getMessage(),
                        "Remove one of the two, or give it another name. The other may be in a parent context.",
                        e);
            }
            IgnoredConfiguration.report(
                    beans,
                    name,
                    "@" + annotation.getSimpleName() + " has no effect on " + name + " of a child context: "
                            + e.getMessage(),
                    "Remove one of the two, or give it another name.");
        }
    }

    @Override
    public void stop() {
        subscriptions.forEach(Subscription::close);
        subscriptions.clear();
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return phase;
    }
}
