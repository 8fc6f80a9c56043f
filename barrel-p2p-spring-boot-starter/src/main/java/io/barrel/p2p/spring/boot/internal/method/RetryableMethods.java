package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.resilience.annotation.Retryable;

/** Recognizes the {@code @Retryable} of Spring Framework, and that of Spring Retry, which may be absent. */
public final class RetryableMethods {

    private static final String OF_SPRING_RETRY = "org.springframework.retry.annotation.Retryable";

    private RetryableMethods() {}

    /**
     * Whether a method or its class has one of the annotations, also inherited or as a meta-annotation.
     *
     * @param target the class of the bean behind its proxy
     * @param method the method as that class declares it
     */
    public static boolean isRetryable(Class<?> target, Method method) {
        return isAnnotated(method) || isAnnotated(target);
    }

    private static boolean isAnnotated(AnnotatedElement element) {
        MergedAnnotations annotations = MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY);
        return annotations.isPresent(Retryable.class) || annotations.isPresent(OF_SPRING_RETRY);
    }
}
