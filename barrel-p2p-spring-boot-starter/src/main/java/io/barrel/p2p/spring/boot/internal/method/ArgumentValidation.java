package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.spring.boot.internal.support.IgnoredConfiguration;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationAdapter;
import org.springframework.validation.method.MethodValidationResult;
import org.springframework.validation.method.MethodValidator;
import org.springframework.validation.method.ParameterErrors;
import org.springframework.validation.method.ParameterValidationResult;

/**
 * Checks the arguments of a method against the constraints that its parameters declare, with the application's Jakarta
 * validator. Messages do not contain the values, because they may be secret.
 *
 * <p>The threads that call the method share it. A volatile field holds the validators, and an atomic flag admits one
 * warning.
 */
final class ArgumentValidation {

    private static final String VALIDATOR = "jakarta.validation.Validator";
    private static final String OPTIONAL = "org.springframework.validation.beanvalidation.OptionalValidatorFactoryBean";

    private final BeanFactory beans;
    private final String name;
    private final Method method;
    private final Class<?>[] groups;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** Replaces the application's validator if that refuses the declarations of the class. */
    private final Supplier<Optional<Validators>> merging;

    private volatile Validators validators;

    private record Validators(MethodValidator ofMethod, ValidatedParameters ofParameters) {

        static Validators of(Object validator, Class<?> type, Method method) {
            return new Validators(adapter(validator), new ValidatedParameters(validator, type, method));
        }
    }

    private ArgumentValidation(BeanFactory beans, String name, Class<?> type, Method method, Object validator) {
        this.beans = beans;
        this.name = name;
        this.method = method;
        this.groups = groups(type, method);
        this.validators = Validators.of(validator, type, method);
        this.merging = SingletonSupplier.of(() -> Optional.ofNullable(
                        beans instanceof AutowireCapableBeanFactory factory
                                ? MergingValidator.withSettingsOf(validator, factory)
                                : null)
                .map(other -> Validators.of(other, type, method)));
    }

    /**
     * Creates the validation of a method; null if the application has no validator.
     *
     * @param name name of the method in log lines
     * @param type the class of its bean
     */
    static @Nullable ArgumentValidation of(BeanFactory beans, String name, Class<?> type, Method method) {
        ClassLoader classes = ArgumentValidation.class.getClassLoader();
        if (!ClassUtils.isPresent(VALIDATOR, classes)) {
            return null;
        }
        ObjectProvider<?> present = beans.getBeanProvider(ClassUtils.resolveClassName(VALIDATOR, classes));
        Object validator = present.orderedStream()
                .filter(ArgumentValidation::hasProvider)
                .findFirst()
                .orElse(null);
        return validator == null ? null : new ArgumentValidation(beans, name, type, method, validator);
    }

    /** With only the API of Jakarta Validation, Spring MVC and WebFlux define a validator that supports nothing. */
    private static boolean hasProvider(Object validator) {
        return !validator.getClass().getName().equals(OPTIONAL) || ((Validator) validator).supports(Object.class);
    }

    /** The validation groups of {@link Validated} on the method or its class; empty for the default group. */
    private static Class<?>[] groups(Class<?> type, Method method) {
        Validated ofMethod = AnnotatedElementUtils.findMergedAnnotation(method, Validated.class);
        Validated named =
                ofMethod == null ? AnnotatedElementUtils.findMergedAnnotation(type, Validated.class) : ofMethod;
        return named == null ? new Class<?>[0] : named.value();
    }

    /** Creates Spring's adapter by reflection. It uses Jakarta Validation, which the starter does not depend on. */
    private static MethodValidator adapter(Object validator) {
        try {
            Supplier<Object> given = () -> validator;
            return BeanUtils.instantiateClass(MethodValidationAdapter.class.getConstructor(Supplier.class), given);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Checks arguments. Throws {@link PayloadException} if they are not valid. */
    void check(Object bean, @Nullable Object[] arguments) throws PayloadException {
        String failures;
        try {
            failures = failures(TargetInvoker.withoutProxies(bean), arguments);
        } catch (RuntimeException e) {
            if (isDeclarationError(e)) {
                warn(e);
                return;
            }
            throw new PayloadException("cannot be validated", e);
        }
        if (!failures.isEmpty()) {
            throw new PayloadException(failures, null);
        }
    }

    private String failures(Object target, @Nullable Object[] arguments) {
        Validators first = validators;
        try {
            return failures(first, target, arguments);
        } catch (RuntimeException e) {
            Validators second = isDeclarationError(e) ? merging.get().orElse(first) : first;
            if (second.equals(first)) {
                throw e;
            }
            validators = second;
            return failures(second, target, arguments);
        }
    }

    private String failures(Validators with, Object target, @Nullable Object[] arguments) {
        Method checked = ClassUtils.getMostSpecificMethod(method, target.getClass());
        // Suspend functions have an additional parameter.
        @Nullable Object[] all = Arrays.copyOf(arguments, checked.getParameterCount());
        MethodValidationResult result = with.ofMethod().validateArguments(target, checked, null, all, groups);
        return Stream.concat(texts(result), with.ofParameters().failures(arguments))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /** Whether the declared constraints contradict each other or do not fit their types, whatever the payload. */
    private static boolean isDeclarationError(RuntimeException failure) {
        String type = failure.getClass().getName();
        return type.startsWith("jakarta.validation.") && !type.equals("jakarta.validation.ValidationException");
    }

    private void warn(RuntimeException failure) {
        if (!warned.getAndSet(true)) {
            Problem problem = ProblemCode.CONFIGURATION_IGNORED.warning(
                    ClassUtils.getQualifiedMethodName(method),
                    name + " is called without validation: " + failure.getMessage(),
                    "Correct its constraints.");
            IgnoredConfiguration.report(beans, problem.withKeys(Map.of("reason", failure)));
        }
    }

    private static Stream<String> texts(MethodValidationResult result) {
        return Stream.concat(
                result.getParameterValidationResults().stream().flatMap(ArgumentValidation::texts),
                result.getCrossParameterValidationResults().stream()
                        .map(error -> String.valueOf(error.getDefaultMessage())));
    }

    /** The name of a parameter. */
    static String name(MethodParameter parameter) {
        String declared = parameter.getParameterName();
        return declared == null ? "argument " + (parameter.getParameterIndex() + 1) : declared;
    }

    private static Stream<String> texts(ParameterValidationResult result) {
        String argument = name(result.getMethodParameter());
        Integer index = result.getContainerIndex();
        String element = index == null ? argument : argument + "[" + index + "]";
        if (!(result instanceof ParameterErrors errors)) {
            return result.getResolvableErrors().stream().map(error -> ConstraintMessages.of(element, result, error));
        }
        return errors.getAllErrors().stream().map(error -> ConstraintMessages.of(element, error));
    }
}
