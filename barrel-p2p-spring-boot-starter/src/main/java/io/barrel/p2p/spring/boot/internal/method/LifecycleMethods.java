package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/** Refuses an annotation that needs a proxy on the init and destroy methods of a bean, which Spring calls directly. */
public final class LifecycleMethods {

    private LifecycleMethods() {}

    /**
     * Throws {@link InvalidMethodException} for such a method.
     *
     * @param unguarded how it would run, such as {@code on every node}
     * @param atDestroy what to do instead of a destroy method, as a sentence
     */
    public static void refuse(AnnotatedMethod annotated, String unguarded, String atDestroy) {
        Method method = annotated.method();
        if (method.getParameterCount() > 0) {
            return;
        }
        MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.SUPERCLASS);
        AbstractBeanDefinition definition = definitionOf(annotated);
        if (annotations.isPresent("jakarta.annotation.PostConstruct")
                || implementsCallback(annotated, InitializingBean.class, "afterPropertiesSet")
                || (definition != null && isAmong(method, definition.getInitMethodNames()))) {
            throw annotated.invalid(
                    "would run " + unguarded + ": Spring calls an init method such as @PostConstruct without the proxy,"
                            + " and before the node starts",
                    "Use @EventListener(ApplicationReadyEvent.class) instead.");
        }
        if (annotations.isPresent("jakarta.annotation.PreDestroy")
                || implementsCallback(annotated, DisposableBean.class, "destroy")
                || (definition != null && isAmong(method, definition.getDestroyMethodNames()))) {
            throw annotated.invalid(
                    "would run " + unguarded + ": Spring calls a destroy method such as @PreDestroy without the proxy,"
                            + " and after the node has stopped",
                    atDestroy);
        }
    }

    private static boolean implementsCallback(AnnotatedMethod annotated, Class<?> callback, String name) {
        return callback.isAssignableFrom(annotated.targetClass())
                && annotated.method().getName().equals(name);
    }

    private static boolean isAmong(Method method, String @Nullable [] names) {
        return names != null && List.of(names).contains(method.getName());
    }

    /** That of a factory bean describes the factory, not its product. */
    private static @Nullable AbstractBeanDefinition definitionOf(AnnotatedMethod annotated) {
        return annotated.beanFactory() instanceof ConfigurableListableBeanFactory beans
                        && beans.containsBeanDefinition(annotated.beanName())
                        && !beans.isFactoryBean(annotated.beanName())
                        && beans.getMergedBeanDefinition(annotated.beanName()) instanceof AbstractBeanDefinition found
                ? found
                : null;
    }
}
