package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedMethod;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ClassUtils;
import org.springframework.validation.AbstractBindingResult;
import org.springframework.validation.Errors;
import org.springframework.validation.SmartValidator;
import org.springframework.validation.annotation.Validated;

/**
 * Validates parameters with Spring's {@link Validated}, which Jakarta Validation does not know. As in Spring MVC and
 * Spring Messaging, the argument is validated in the groups of the annotation.
 */
final class ValidatedParameters {

    private static final String ADAPTER = "org.springframework.validation.beanvalidation.SpringValidatorAdapter";

    private final SmartValidator validator;
    private final List<Checked> parameters;

    private record Checked(int index, String name, List<Class<?>> groups) {}

    /**
     * Finds the parameters of a method that have the annotation.
     *
     * @param validator a Jakarta validator
     * @param type the class of the bean; the annotations may also be on its interfaces
     */
    ValidatedParameters(Object validator, Class<?> type, Method method) {
        this.validator = validator instanceof SmartValidator smart ? smart : adapter(validator);
        this.parameters = Stream.of(
                        new AnnotatedMethod(ClassUtils.getMostSpecificMethod(method, type)).getMethodParameters())
                .flatMap(parameter -> Stream.ofNullable(checked(parameter)))
                .toList();
    }

    /** Created by reflection, because the class uses Jakarta Validation, which is not a dependency of the starter. */
    private static SmartValidator adapter(Object validator) {
        Class<?> adapter = ClassUtils.resolveClassName(ADAPTER, ValidatedParameters.class.getClassLoader());
        return (SmartValidator) BeanUtils.instantiateClass(adapter.getConstructors()[0], validator);
    }

    private static @Nullable Checked checked(MethodParameter parameter) {
        MergedAnnotation<Validated> validated =
                MergedAnnotations.from(parameter.getParameterAnnotations()).get(Validated.class);
        if (!validated.isPresent()) {
            return null;
        }
        parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
        return new Checked(
                parameter.getParameterIndex(),
                ArgumentValidation.name(parameter),
                List.of(validated.getClassArray("value")));
    }

    /** The messages for invalid arguments, as in {@code item.name must not be blank}. */
    Stream<String> failures(@Nullable Object[] arguments) {
        return parameters.stream()
                .flatMap(parameter -> failures(parameter.name(), arguments[parameter.index()], parameter.groups()));
    }

    /** As with {@code @Valid}, the elements of a collection are validated. */
    private Stream<String> failures(String name, @Nullable Object argument, List<Class<?>> groups) {
        if (argument instanceof Optional<?> optional) {
            return failures(name, optional.orElse(null), groups);
        }
        if (argument instanceof Collection<?> elements) {
            AtomicInteger index = new AtomicInteger();
            return elements.stream()
                    .flatMap(element -> failures(name + "[" + index.getAndIncrement() + "]", element, groups));
        }
        if (argument == null) {
            return Stream.empty();
        }
        Errors errors = new Failures(name, argument);
        validator.validate(argument, errors, groups.toArray());
        return errors.getAllErrors().stream().map(error -> ConstraintMessages.of(name, error));
    }

    /** Does not read the values: they may be secret, and not everything with constraints is a field or has a getter. */
    private static final class Failures extends AbstractBindingResult {

        private static final long serialVersionUID = 1L;

        private final transient Object argument;

        Failures(String name, Object argument) {
            super(name);
            this.argument = argument;
        }

        @Override
        public Object getTarget() {
            return argument;
        }

        @Override
        protected @Nullable Object getActualFieldValue(String field) {
            return null;
        }
    }
}
