package io.barrel.p2p.spring.boot.lock;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.ReturnType;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ParameterNameDiscoverer;
import org.springframework.core.ResolvableType;
import org.springframework.expression.ParseException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.util.ClassUtils;

/**
 * A method with {@link P2pLock}.
 *
 * @param returnsStage whether it holds its lock until the returned stage is complete
 */
record LockedMethod(AnnotatedMethod annotated, SpelExpression key, Duration waitFor, boolean returnsStage) {

    static final String UNGUARDED = "without its lock";

    private static final SpelExpressionParser PARSER = new SpelExpressionParser();
    private static final ParameterNameDiscoverer NAMES = new DefaultParameterNameDiscoverer();
    private static final Pattern POSITION = Pattern.compile("[pa](\\d{1,3})");
    private static final String KEY_REMEDY = "Give an expression over its parameters, such as \"'invoice:' + #id\".";

    /** The results that Spring MVC completes after the method has returned. */
    private static final Set<String> DEFERRED = Set.of(
            Callable.class.getName(),
            "org.springframework.web.context.request.async.DeferredResult",
            "org.springframework.web.context.request.async.WebAsyncTask");

    /**
     * Reads the annotation of a method.
     *
     * @throws InvalidMethodException if a lock cannot guard the method
     */
    static LockedMethod of(AnnotatedMethod annotated, P2pLock annotation) {
        annotated.requireInterceptable(UNGUARDED);
        Class<?> returned = ResolvableType.forType(annotated.returnType()).toClass();
        boolean returnsStage = returned == CompletionStage.class || returned == CompletableFuture.class;
        if (KotlinDetector.isSuspendingFunction(annotated.method())
                || DEFERRED.contains(returned.getName())
                || (!returnsStage && ReturnType.isAsyncType(returned))) {
            throw annotated.invalid(
                    "is asynchronous, so it would go on " + UNGUARDED,
                    "Return the value itself or a CompletableFuture, or use P2pLocks.acquireAsync.");
        }
        return new LockedMethod(
                annotated,
                parseKey(annotated, annotation.key()),
                annotated.resolveWait("waitFor", annotation.waitFor()),
                returnsStage);
    }

    private static SpelExpression parseKey(AnnotatedMethod annotated, String text) {
        try {
            SpelExpression key = PARSER.parseRaw(text);
            requireParameters(annotated.method(), key.getAST());
            return key;
        } catch (ParseException | IllegalArgumentException e) {
            throw annotated.invalid("has the key '" + text + "': " + e.getMessage(), KEY_REMEDY, e);
        }
    }

    /** SpEL reads an unknown variable as null, so all calls would share one key. */
    private static void requireParameters(Method method, SpelNode node) {
        if (node instanceof VariableReference) {
            String name = node.toStringAST().substring(1);
            Matcher position = POSITION.matcher(name);
            String[] names = Objects.requireNonNullElse(NAMES.getParameterNames(method), new String[0]);
            boolean isKnown = name.equals("this")
                    || List.of(names).contains(name)
                    || (position.matches() && Integer.parseInt(position.group(1)) < method.getParameterCount());
            if (!isKnown) {
                throw new IllegalArgumentException(
                        "no parameter has the name '" + name + "', or the class was compiled without -parameters");
            }
        }
        for (int i = 0; i < node.getChildCount(); i++) {
            requireParameters(method, node.getChild(i));
        }
    }

    /**
     * The key of a call.
     *
     * @throws IllegalArgumentException if its value is null, or has a text that differs between equal values
     */
    String keyOf(@Nullable Object[] arguments) {
        Object value = key.getValue(new MethodBasedEvaluationContext(null, annotated.method(), arguments, NAMES));
        if (value == null
                || (!(value instanceof String)
                        && ClassUtils.getMethod(value.getClass(), "toString").getDeclaringClass() == Object.class)) {
            throw new IllegalArgumentException(
                    annotated.sentence() + " has the key '" + key.getExpressionString() + "', which is "
                            + (value == null ? "null" : "a " + value.getClass().getTypeName() + " without a toString()")
                            + ". " + KEY_REMEDY);
        }
        return value.toString();
    }
}
