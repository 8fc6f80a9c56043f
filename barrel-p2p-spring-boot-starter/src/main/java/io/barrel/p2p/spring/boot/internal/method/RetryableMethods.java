package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotation;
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
        return Stream.of(Retryable.class.getName(), OF_SPRING_RETRY)
                .anyMatch(type -> find(type, target, method).isPresent());
    }

    /** Whether such an annotation repeats a failed try within the same call, which a stateful retry does not. */
    public static boolean repeatsWithinCall(Class<?> target, Method method) {
        MergedAnnotation<?> ofFramework = find(Retryable.class.getName(), target, method);
        MergedAnnotation<?> ofSpringRetry = find(OF_SPRING_RETRY, target, method);
        return (ofFramework.isPresent()
                        && !(has(ofFramework, "maxRetries", 0L) && has(ofFramework, "maxRetriesString", "")))
                || (ofSpringRetry.isPresent()
                        && !has(ofSpringRetry, "stateful", true)
                        && !(has(ofSpringRetry, "maxAttempts", 1) && has(ofSpringRetry, "maxAttemptsExpression", "")));
    }

    private static boolean has(MergedAnnotation<?> annotation, String attribute, Object value) {
        return annotation.getValue(attribute).filter(value::equals).isPresent();
    }

    /** The annotation of a method replaces that of its class. */
    private static MergedAnnotation<?> find(String type, Class<?> target, Method method) {
        MergedAnnotation<?> own =
                MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY).get(type);
        return own.isPresent()
                ? own
                : MergedAnnotations.from(target, SearchStrategy.TYPE_HIERARCHY).get(type);
    }
}
