package io.barrel.p2p.spring.boot.internal.method;

import java.lang.annotation.Annotation;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the beans of one context that have an annotation, on their class or on a method. */
public final class AnnotatedBeans {

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.method.AnnotatedBeans");

    private final ConfigurableListableBeanFactory beans;
    private final Class<? extends Annotation> annotation;

    /** Searches these beans for that annotation. */
    public AnnotatedBeans(ConfigurableListableBeanFactory beans, Class<? extends Annotation> annotation) {
        this.beans = beans;
        this.annotation = annotation;
    }

    /** Calls the action with the name and the class, behind proxies, of each bean that may have the annotation. */
    void forEachCandidate(BiConsumer<String, Class<?>> action) {
        for (String bean : beans.getBeanNamesForType(Object.class)) {
            if (!ScopedProxyUtils.isScopedTarget(bean) && !isNull(bean)) {
                candidate(bean, action);
                if (beans.isFactoryBean(bean)) {
                    candidate(BeanFactory.FACTORY_BEAN_PREFIX + bean, action);
                }
            }
        }
    }

    private void candidate(String bean, BiConsumer<String, Class<?>> action) {
        Class<?> type = type(bean);
        if (type != null && StarterAnnotations.mayBeOn(type)) {
            action.accept(bean, type);
        }
    }

    /** Whether a method with {@code @Bean} returned null. */
    private boolean isNull(String bean) {
        Object singleton = beans.getSingleton(bean);
        return singleton != null
                && singleton.getClass().getName().equals("org.springframework.beans.factory.support.NullBean");
    }

    /** The names of the beans with the annotation. */
    Set<String> names() {
        Set<String> names = new TreeSet<>();
        forEachCandidate((bean, type) -> {
            if (!annotated(bean, type).isEmpty()) {
                names.add(bean);
            }
        });
        return names;
    }

    /** The classes and methods with the annotation, as {@code Class} or {@code Class.method}. */
    public Set<String> members() {
        Set<String> members = new TreeSet<>();
        forEachCandidate((bean, type) -> members.addAll(annotated(bean, type)));
        return members;
    }

    /** The class of a bean behind its proxies; null if it is not known. */
    private @Nullable Class<?> type(String bean) {
        try {
            Class<?> type = AutoProxyUtils.determineTargetClass(beans, bean);
            if (type != null && ScopedObject.class.isAssignableFrom(type)) {
                Class<?> scoped = AutoProxyUtils.determineTargetClass(beans, ScopedProxyUtils.getTargetBeanName(bean));
                return scoped == null ? type : scoped;
            }
            return type;
        } catch (RuntimeException | LinkageError e) {
            logger.debug("Bean '{}' is not searched for annotations: its class is not known", bean, e);
            return null;
        }
    }

    private Set<String> annotated(String bean, Class<?> type) {
        String name = ClassUtils.getShortName(type);
        try {
            Set<String> found = new TreeSet<>();
            if (AnnotatedElementUtils.hasAnnotation(type, annotation)) {
                found.add(name);
            }
            ReflectionUtils.doWithMethods(
                    type,
                    method -> found.add(name + "." + method.getName()),
                    method -> AnnotatedElementUtils.hasAnnotation(method, annotation));
            return Collections.unmodifiableSet(found);
        } catch (RuntimeException | LinkageError e) {
            logger.debug("Bean '{}' is not searched for annotations: a class that it refers to is missing", bean, e);
            return Set.of();
        }
    }
}
