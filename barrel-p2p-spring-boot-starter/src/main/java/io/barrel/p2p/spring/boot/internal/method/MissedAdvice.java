package io.barrel.p2p.spring.boot.internal.method;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ClassUtils;

/**
 * Judges the advice that a method misses because its proxy cannot intercept it. It asks the proxy, not the annotations,
 * so advice that is woven in or is not enabled does not count.
 */
final class MissedAdvice {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.interceptor.TransactionInterceptor", MissedAdvice.class.getClassLoader());

    private static final String VALIDATION = "org.springframework.validation.beanvalidation.";
    private static final String SPRING_SECURITY = "org.springframework.security.";
    private static final String JAKARTA_SECURITY = "jakarta.annotation.security.";
    private static final String SHIRO = "org.apache.shiro.";

    private final Class<?> target;
    private final Method method;
    private final boolean validated;
    private final boolean transactional;

    /**
     * Examines a method.
     *
     * @param target the class of its bean behind the proxy
     * @param validated whether the starter validates its arguments itself
     * @param transactional whether the starter begins its transaction itself
     */
    MissedAdvice(Class<?> target, Method method, boolean validated, boolean transactional) {
        this.target = target;
        this.method = AopUtils.getMostSpecificMethod(method, target);
        this.validated = validated;
        this.transactional = transactional;
    }

    /** What makes the method's result wrong if it is called past a proxy, as in "its transaction"; null if nothing. */
    @Nullable
    String essential(Advised proxy) {
        for (Advice advice : missed(proxy)) {
            if (isSecurity(advice) && !permitsAll()) {
                return "its security check";
            }
            if (isTransaction(advice) && !transactional && Transactions.needsOne(advice, method, target)) {
                return "its transaction";
            }
            if (isValidation(advice) && hasUncheckedConstraints()) {
                return "its validation";
            }
        }
        return null;
    }

    /** Whether the method misses advice of unknown importance, such as that of a logging aspect or a cache. */
    boolean hasOther(Advised proxy) {
        return missed(proxy).stream()
                .anyMatch(advice -> !isSecurity(advice) && !isTransaction(advice) && !isValidation(advice));
    }

    private List<Advice> missed(Advised proxy) {
        return TargetInvoker.overrides(proxy.getClass(), method)
                ? List.of()
                : ProxyAdvice.of(proxy, target, method).toList();
    }

    /** Why no proxy can intercept the method, as in "final". */
    String obstacle() {
        int modifiers = method.getModifiers();
        if (isStatic()) {
            return "static";
        }
        if (Modifier.isPrivate(modifiers)) {
            return "private";
        }
        return Modifier.isFinal(modifiers) ? "final" : "package-private";
    }

    /** What lets a proxy intercept the method, as a sentence. */
    String remedy() {
        return KotlinDetector.isKotlinType(method.getDeclaringClass())
                ? "Make it an open, public function of the bean, as the plugin kotlin-spring does."
                : "Make it public, and neither final nor static.";
    }

    private boolean isStatic() {
        return Modifier.isStatic(method.getModifiers());
    }

    private static boolean isSecurity(Advice advice) {
        return isOf(advice, SPRING_SECURITY) || isOf(advice, SHIRO);
    }

    private static boolean isTransaction(Advice advice) {
        return HAS_TRANSACTIONS && Transactions.isAdvice(advice);
    }

    private static boolean isValidation(Advice advice) {
        return isOf(advice, VALIDATION);
    }

    /** By name, because the libraries may be absent. */
    private static boolean isOf(Advice advice, String library) {
        for (Class<?> type = advice.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().startsWith(library)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the method has rules of security, and each admits everybody. Its own replace those of its class. */
    private boolean permitsAll() {
        Map<String, Boolean> rules = rulesOf(target);
        rules.putAll(rulesOf(method));
        return !rules.isEmpty() && !rules.containsValue(false);
    }

    private static Map<String, Boolean> rulesOf(AnnotatedElement element) {
        Map<String, Boolean> rules = new HashMap<>();
        for (MergedAnnotation<Annotation> rule : MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)) {
            String type = rule.getType().getName();
            if (type.startsWith(JAKARTA_SECURITY)) {
                rules.putIfAbsent(JAKARTA_SECURITY, type.endsWith(".PermitAll"));
            } else if (type.startsWith(SPRING_SECURITY) || type.startsWith(SHIRO)) {
                rules.putIfAbsent(
                        type,
                        rule.getValue("value").orElse("") instanceof String text && text.matches("permitAll(\\(\\))?"));
            }
        }
        return rules;
    }

    /** Whether the starter would validate its arguments, if Jakarta Validation did not ignore static methods. */
    boolean hasIgnoredConstraints() {
        return validated && isStatic() && hasConstrainedParameter();
    }

    /** The starter validates arguments, but no result. */
    private boolean hasUncheckedConstraints() {
        return (!validated && hasConstrainedParameter())
                || (method.getReturnType() != void.class
                        && isConstrained(MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)));
    }

    private boolean hasConstrainedParameter() {
        return Stream.of(new AnnotatedMethod(method).getMethodParameters())
                .anyMatch(parameter -> isConstrained(MergedAnnotations.from(parameter.getParameterAnnotations())));
    }

    private static boolean isConstrained(MergedAnnotations annotations) {
        return annotations.isPresent("jakarta.validation.Valid")
                || annotations.isPresent("jakarta.validation.Constraint");
    }

    /** Loaded only with spring-tx. */
    private static final class Transactions {

        static boolean isAdvice(Advice advice) {
            return advice instanceof TransactionInterceptor;
        }

        /** The node calls a method outside a transaction, which some propagations leave as it is. */
        static boolean needsOne(Advice advice, Method method, Class<?> target) {
            TransactionAttributeSource source = ((TransactionInterceptor) advice).getTransactionAttributeSource();
            TransactionDefinition declared = source == null ? null : source.getTransactionAttribute(method, target);
            return declared != null
                    && declared.getPropagationBehavior() != TransactionDefinition.PROPAGATION_SUPPORTS
                    && declared.getPropagationBehavior() != TransactionDefinition.PROPAGATION_NOT_SUPPORTED
                    && declared.getPropagationBehavior() != TransactionDefinition.PROPAGATION_NEVER;
        }
    }
}
