package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationConfigurationException;

/**
 * Registers the annotated methods of all beans: from before the node starts, so that they miss nothing, to its stop.
 *
 * @param <A> the annotation
 */
public abstract class MethodRegistrar<A extends Annotation> extends BeanRegistrar {

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.method.MethodRegistrar");

    private final ConfigurableListableBeanFactory beans;
    private final Class<A> annotation;

    /**
     * Creates a registrar.
     *
     * @param beans the beans whose methods are searched
     * @param annotation the annotation to look for
     * @param phase the phase in which to register, before that of the node
     */
    protected MethodRegistrar(ConfigurableListableBeanFactory beans, Class<A> annotation, int phase) {
        super(beans, annotation, phase);
        this.beans = beans;
        this.annotation = annotation;
    }

    /**
     * Called with the annotated methods of a bean.
     *
     * @throws InvalidMethodException if a method does not fit its annotation
     */
    protected abstract void found(Map<AnnotatedMethod, A> methods);

    @Override
    protected final void scan(String bean, Class<?> type) {
        Map<AnnotatedMethod, A> methods = new LinkedHashMap<>();
        annotated(bean, type)
                .forEach((method, found) ->
                        methods.put(new AnnotatedMethod(beans, bean, type, method, annotation), found));
        found(methods);
    }

    /** The annotated methods; none if a class in a signature is missing, as in beans of optional libraries. */
    private Map<Method, A> annotated(String bean, Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(
                    type, (MethodIntrospector.MetadataLookup<@Nullable A>) method -> annotation(bean, type, method));
        } catch (InvalidMethodException e) {
            throw e;
        } catch (RuntimeException | LinkageError e) {
            logger.debug("Bean '{}' is not searched for annotations: a class that it refers to is missing", bean, e);
            return Map.of();
        }
    }

    /**
     * The annotation of a method. If its attributes contradict each other, this throws: otherwise the method would
     * never be called, without a message.
     */
    private @Nullable A annotation(String bean, Class<?> type, Method method) {
        try {
            return AnnotatedElementUtils.findMergedAnnotation(method, annotation);
        } catch (AnnotationConfigurationException e) {
            if (!method.isAnnotationPresent(annotation)) {
                throw e;
            }
            throw new AnnotatedMethod(beans, bean, type, method, annotation)
                    .invalid("has a contradictory annotation: " + e.getMessage(), "Keep only one of the two.", e);
        }
    }
}
