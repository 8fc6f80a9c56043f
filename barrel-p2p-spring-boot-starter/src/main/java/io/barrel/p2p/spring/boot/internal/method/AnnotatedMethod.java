package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.aopalliance.aop.Advice;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.KotlinDetector;
import org.springframework.core.Nullness;
import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

/** A method of a bean with an annotation such as {@code @P2pListener}. Compared by identity. */
public final class AnnotatedMethod {

    /** The wildcards of Spring, AMQP, MQTT and NATS. Except for the star, they are a whole segment of a name. */
    private static final Pattern WILDCARD = Pattern.compile("\\*|(^|[./])[#+>]($|[./])");

    private final ConfigurableBeanFactory beans;
    private final String bean;
    private final Class<?> target;
    private final Method method;
    private final Class<? extends Annotation> annotation;

    /**
     * Creates an annotated method.
     *
     * @param beans the bean factory with the bean
     * @param bean name of the bean
     * @param target class of the bean behind its proxy
     * @param method the method as that class declares it
     * @param annotation the annotation of the method or of its class
     */
    public AnnotatedMethod(
            ConfigurableBeanFactory beans,
            String bean,
            Class<?> target,
            Method method,
            Class<? extends Annotation> annotation) {
        this.beans = beans;
        this.bean = bean;
        this.target = target;
        this.method = method;
        this.annotation = annotation;
    }

    /** Its name in log lines and messages. */
    public String name() {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName() + " of bean '" + bean + "'";
    }

    /** The name of its bean. */
    public String beanName() {
        return bean;
    }

    /** The method as the class of the bean declares it. */
    public Method method() {
        return method;
    }

    /** The class of its bean, behind the proxy. */
    public Class<?> targetClass() {
        return target;
    }

    /** The bean factory with its bean. */
    public ConfigurableBeanFactory beanFactory() {
        return beans;
    }

    /** Whether {@code @Async} runs it on another thread, after the call has returned. */
    public boolean isAsync() {
        return AsyncMethods.isAsync(beans, bean, target, method);
    }

    /** Whether its bean exists, and has a proxy that cannot intercept it. */
    public boolean bypassesProxy() {
        return beans.getSingleton(bean) instanceof Advised proxy && !TargetInvoker.overrides(proxy.getClass(), method);
    }

    /** Whether its bean has a proxy with that advice; also works for a bean that is not created yet. */
    public boolean isAdvisedBy(Class<? extends Advice> advice) {
        Object singleton = beans.getSingleton(bean);
        if (singleton == null || singleton instanceof FactoryBean) {
            return true;
        }
        return singleton instanceof Advised proxy
                ? Stream.of(proxy.getAdvisors()).map(Advisor::getAdvice).anyMatch(advice::isInstance)
                : AopUtils.isAopProxy(singleton);
    }

    /** The types of its parameters, with type variables of the class resolved. */
    public List<Type> parameterTypes() {
        return SuspendFunctions.parameterTypes(method).stream()
                .map(this::resolved)
                .toList();
    }

    /** Whether a parameter is declared as nullable. */
    boolean isNullable(int parameter) {
        Parameter declared = method.getParameters()[parameter];
        return Nullness.forParameter(declared) == Nullness.NULLABLE || HeaderParameter.isOptionalPayload(declared);
    }

    /** The header that a parameter receives; null if it is not a header parameter. */
    @Nullable
    HeaderParameter header(int parameter) {
        Class<?> type = ResolvableType.forType(parameterTypes().get(parameter)).toClass();
        return HeaderParameter.of(method.getParameters()[parameter], type, isNullable(parameter));
    }

    /** Whether the method throws if a parameter is null, as Kotlin functions do. */
    public boolean refusesNull(int parameter) {
        return KotlinDetector.isKotlinType(method.getDeclaringClass())
                && Nullness.forParameter(method.getParameters()[parameter]) == Nullness.NON_NULL;
    }

    /** Its return type, with type variables of the class resolved. */
    public Type returnType() {
        return resolved(SuspendFunctions.returnType(method));
    }

    private Type resolved(Type declared) {
        return DeclaredTypes.resolve(declared, target);
    }

    /**
     * Resolves placeholders and expressions in a text of the annotation.
     *
     * @param what what the text is, as messages name it
     * @param check throws {@link IllegalArgumentException} if the result is not valid
     * @param remedy what to do if the text cannot be resolved or is not valid, as a sentence
     * @throws InvalidMethodException if the text cannot be resolved or is not valid
     */
    public String resolve(String what, String text, Consumer<String> check, String remedy) {
        try {
            return AnnotationText.resolve(beans, text, check);
        } catch (IllegalArgumentException | BeansException e) {
            throw invalid("has the " + what + " '" + text + "': " + e.getMessage(), remedy, e);
        }
    }

    /** As {@link #resolve}, for a topic or an address. One that looks like a pattern is not valid. */
    public String resolveDestination(String what, String text, Consumer<String> check, String remedy) {
        String destination = resolve(what, text, check, remedy);
        if (WILDCARD.matcher(destination).find()) {
            throw invalid(
                    "has the " + what + " '" + destination + "', but wildcards are not supported",
                    "Write one method for each " + what + ", or use one " + what + " for all these payloads.");
        }
        return destination;
    }

    /** As {@link #resolve}, for a duration from zero to one day. */
    public Duration resolveWait(String what, String text) {
        return parseWait(resolve(what, text, AnnotatedMethod::parseWait, "Give a duration such as \"2m\"."));
    }

    private static Duration parseWait(String text) {
        Duration wait = DurationStyle.detectAndParse(text);
        if (wait.isNegative() || wait.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("it must be from 0s to 1d");
        }
        return wait;
    }

    /**
     * Throws {@link InvalidMethodException} unless a proxy can intercept it.
     *
     * @param unguarded how it would run, such as {@code on every node}
     */
    public void requireInterceptable(String unguarded) {
        int modifiers = method.getModifiers() & (Modifier.PRIVATE | Modifier.FINAL | Modifier.STATIC);
        String effect = ", so a proxy cannot prevent it from running " + unguarded;
        if (modifiers != 0) {
            throw invalid("is " + Modifier.toString(modifiers) + effect, "Make it neither private, final nor static.");
        }
        if (Modifier.isFinal(method.getDeclaringClass().getModifiers())) {
            throw invalid(
                    "is in a final class" + effect,
                    "Remove final from the class; in Kotlin, use the plugin kotlin-spring.");
        }
    }

    /** Creates an exception for this method. The problem continues a sentence that begins with the method's name. */
    public InvalidMethodException invalid(String problem, String remedy, @Nullable Throwable cause) {
        return new InvalidMethodException(sentence() + " " + problem, remedy, cause);
    }

    /** As {@link #invalid(String, String, Throwable)}, without a cause. */
    public InvalidMethodException invalid(String problem, String remedy) {
        return invalid(problem, remedy, null);
    }

    /** Names it at the beginning of a sentence. */
    public String sentence() {
        return "The @" + annotation.getSimpleName() + " method " + name();
    }

    /** Returns a bean that the method needs, or null. Throws {@link InvalidMethodException} if there are several. */
    public <T> @Nullable T resolveDependency(Supplier<@Nullable T> other) {
        return UniqueBean.neededBy(sentence(), other);
    }

    /**
     * Prepares the method to be called.
     *
     * @param arguments provide the values of its parameters, in their order
     * @throws InvalidMethodException if it cannot be called on threads of the node
     */
    public <M> BeanMethod<M> bind(List<MethodArgument<M>> arguments) {
        return bind(arguments, false);
    }

    /**
     * As {@link #bind(List)}.
     *
     * @param inTransaction whether it is called in a transaction, so that it needs no advice that begins one
     */
    public <M> BeanMethod<M> bind(List<MethodArgument<M>> arguments, boolean inTransaction) {
        requireScope();
        requireValidAsyncReturnType();
        requireCoroutines();
        Method invocable = invocable();
        ReflectionUtils.makeAccessible(invocable);
        ArgumentValidation validation = ArgumentValidation.of(beans, name(), target, method);
        MissedAdvice missed = new MissedAdvice(target, method, validation != null, inTransaction);
        if (missed.hasIgnoredConstraints()) {
            throw invalid("is static, so it would run without its validation", missed.remedy());
        }
        Object singleton = beans.getSingleton(bean);
        while (singleton instanceof Advised proxy) {
            requireAdvice(missed, proxy);
            warnOfOtherAdvice(missed, proxy);
            singleton = AopProxyUtils.getSingletonTarget(proxy);
        }
        return new BeanMethod<>(
                name(),
                new TargetInvoker(invocable, proxy -> requireAdvice(missed, proxy)),
                () -> beans.getBean(bean),
                arguments,
                validation);
    }

    private void requireAdvice(MissedAdvice missed, Advised proxy) {
        String essential = missed.essential(proxy);
        if (essential != null) {
            throw invalid(
                    "is " + missed.obstacle() + ", so its proxy cannot intercept it, and it would run without "
                            + essential,
                    missed.remedy());
        }
    }

    private void warnOfOtherAdvice(MissedAdvice missed, Advised proxy) {
        if (missed.hasOther(proxy)) {
            Problem problem = ProblemCode.CONFIGURATION_IGNORED.warning(
                    bean + "." + method.getName(),
                    name() + " is " + missed.obstacle()
                            + ", so its proxy cannot intercept it, and it runs without its aspects.",
                    missed.remedy());
            IgnoredConfiguration.report(beans, problem.withKeys(Map.of("annotation", annotation.getSimpleName())));
        }
    }

    private void requireCoroutines() {
        if (!KotlinDetector.isSuspendingFunction(method)) {
            return;
        }
        if (!SuspendFunctions.areCallable()) {
            throw invalid("is a suspend function, and the libraries to call it are missing", SuspendFunctions.REMEDY);
        }
        if (ReturnType.isAsyncType(returnType())) {
            throw invalid(
                    "is a suspend function that returns a " + returnType().getTypeName(), "Return the value itself.");
        }
    }

    private void requireScope() {
        String scope = BeanScope.ofOtherThreads(beans, bean);
        if (scope != null) {
            throw invalid(
                    "cannot be called, because its bean has the scope '" + scope
                            + "', which is not available on threads of the node",
                    "Move it to a singleton bean.");
        }
    }

    private void requireValidAsyncReturnType() {
        if (AsyncMethods.hasInvalidReturnType(beans, bean, target, method)) {
            throw invalid(
                    "is @Async and returns a " + method.getReturnType().getTypeName()
                            + ", which Spring rejects at each call",
                    "Return void or a CompletableFuture, or remove @Async: the method is called on a thread"
                            + " that may block.");
        }
    }

    /** The method to call on the bean, which may be a proxy. */
    private Method invocable() {
        try {
            Class<?> type = beans.getType(bean);
            return type == null ? method : AopUtils.selectInvocableMethod(method, type);
        } catch (IllegalStateException e) {
            throw invalid(
                    "cannot be called, because its bean is a proxy without this method",
                    "Make it public and not static, declare it in the interface that the proxy implements, or set"
                            + " spring.aop.proxy-target-class=true to proxy the class itself.",
                    e);
        }
    }
}
