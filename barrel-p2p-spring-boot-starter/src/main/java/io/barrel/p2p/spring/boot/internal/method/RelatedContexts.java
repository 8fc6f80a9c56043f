package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import java.lang.annotation.Annotation;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Handles annotated beans in the parent and child contexts of a registrar's context, if those have no
 * auto-configuration and so no registrar of their own.
 */
final class RelatedContexts {

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.method.BeanRegistrar");

    private final BeanRegistrar registrar;
    private final ConfigurableListableBeanFactory beans;
    private final Class<? extends Annotation> annotation;

    RelatedContexts(
            BeanRegistrar registrar, ConfigurableListableBeanFactory beans, Class<? extends Annotation> annotation) {
        this.registrar = registrar;
        this.beans = beans;
        this.annotation = annotation;
    }

    /** Warns of beans in the parent that are not registered, because the node is in a child context of theirs. */
    void warnOfParent() {
        ConfigurableListableBeanFactory parent = parentOf(beans);
        if (parent != null
                && BeanFactoryUtils.beanNamesForTypeIncludingAncestors(parent, registrar.getClass()).length == 0) {
            AnnotatedBeans above = new AnnotatedBeans(parent, annotation);
            above.forEachCandidate(registrar::scanInParent);
            for (String bean : above.names()) {
                IgnoredConfiguration.report(
                        beans,
                        bean,
                        "@" + annotation.getSimpleName() + " has no effect on the bean '" + bean
                                + "': it is in the parent of the context that has the node.",
                        "Move the bean into that context.");
            }
        }
    }

    /**
     * Adds a registrar to a context that has none and needs one. It becomes a bean of that context, and is stopped and
     * started with it. Beans that a parent has too, as when both scan the same package, are registered only there.
     */
    void addTo(ConfigurableApplicationContext child) {
        ConfigurableListableBeanFactory below = child.getBeanFactory();
        if (below.getBeanNamesForType(registrar.getClass(), true, false).length > 0) {
            return;
        }
        Set<String> names = new AnnotatedBeans(below, annotation).names();
        if (names.isEmpty()) {
            return;
        }
        Set<String> ofParents = ofParents(below);
        ofParents.retainAll(names);
        warn(ofParents, "they are in " + child.getDisplayName() + " and in its parent, where they are called");

        BeanRegistrar added = registrar.of(child);
        added.skip(ofParents);
        added.afterSingletonsInstantiated();
        String name = registrar.getClass().getName();
        below.registerSingleton(name, added);
        if (below instanceof DefaultSingletonBeanRegistry singletons) {
            // Otherwise it would not be stopped if the child fails to start.
            singletons.registerDisposableBean(name, added::stop);
        }
        added.start();
    }

    /** The annotated beans of the contexts above the given one, up to that of the registrar. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    private Set<String> ofParents(ConfigurableListableBeanFactory below) {
        Set<String> names = new TreeSet<>();
        ConfigurableListableBeanFactory parent = below;
        while (parent != null && parent != beans) {
            parent = parentOf(parent);
            if (parent != null) {
                names.addAll(new AnnotatedBeans(parent, annotation).names());
            }
        }
        return names;
    }

    private static @Nullable ConfigurableListableBeanFactory parentOf(ConfigurableListableBeanFactory beans) {
        BeanFactory parent = beans.getParentBeanFactory();
        if (parent instanceof ApplicationContext context) {
            parent = context.getAutowireCapableBeanFactory();
        }
        return parent instanceof ConfigurableListableBeanFactory listable ? listable : null;
    }

    private void warn(Set<String> names, String reason) {
        if (!names.isEmpty()) {
            String quoted = names.stream().collect(Collectors.joining("', '", "'", "'"));
            logger.atWarn()
                    .addKeyValue("annotation", annotation.getSimpleName())
                    .addKeyValue("beanNames", quoted)
                    .log("@{} has no effect on the beans {}: {}", annotation.getSimpleName(), quoted, reason);
        }
    }
}
