package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;

/**
 * Determines quickly which classes have no annotation of the starter. Most beans of an application have none, and
 * scanning each of them for each annotation would be slow. Any thread.
 */
public final class StarterAnnotations {

    private static final String OURS = "io.barrel.p2p.spring.boot.";

    /** Declared on the class itself, not inherited. */
    private static final ClassValue<Boolean> DECLARED = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return mayDeclare(type);
        }
    };

    private StarterAnnotations() {}

    /** Whether a class or one of its methods may have an annotation of the starter, also an inherited one. */
    public static boolean mayBeOn(Class<?> type) {
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            if (DECLARED.get(each)) {
                return true;
            }
        }
        return ClassUtils.getAllInterfacesForClassAsSet(type).stream().anyMatch(DECLARED::get);
    }

    private static boolean mayDeclare(Class<?> type) {
        try {
            if (isOn(type)) {
                return true;
            }
            for (Method method : type.getDeclaredMethods()) {
                if (isOn(method)) {
                    return true;
                }
            }
            return false;
        } catch (RuntimeException | LinkageError e) {
            return true; // A later check says what is wrong.
        }
    }

    private static boolean isOn(AnnotatedElement element) {
        return element.getDeclaredAnnotations().length > 0
                && MergedAnnotations.from(element).stream()
                        .anyMatch(annotation -> annotation.getType().getName().startsWith(OURS));
    }
}
