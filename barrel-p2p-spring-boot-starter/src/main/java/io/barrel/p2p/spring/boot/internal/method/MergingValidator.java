package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Creates a validator that adds the constraints of a method's parameters to those of the methods that it overrides.
 * Jakarta Validation forbids such constraints, and a validator then refuses all methods of the class; Hibernate
 * Validator has options to allow them. Uses reflection, because neither is a dependency of the starter.
 */
final class MergingValidator {

    private static final String FACTORY = "jakarta.validation.ValidatorFactory";
    private static final String FACTORY_BEAN =
            "org.springframework.validation.beanvalidation.LocalValidatorFactoryBean";
    private static final String CONTEXT = "org.hibernate.validator.HibernateValidatorContext";

    private MergingValidator() {}

    /**
     * Creates a Jakarta validator like the application's, or with Spring's defaults if that hides its factory.
     *
     * @return null if the provider is not Hibernate Validator
     */
    static @Nullable Object withSettingsOf(Object validator, AutowireCapableBeanFactory beans) {
        ClassLoader classes = MergingValidator.class.getClassLoader();
        if (!ClassUtils.isPresent(CONTEXT, classes)) {
            return null;
        }
        Class<?> factoryType = ClassUtils.resolveClassName(FACTORY, classes);
        Class<?> contextType = ClassUtils.resolveClassName(CONTEXT, classes);
        Object factory = factoryType.isInstance(validator)
                ? validator
                : beans.createBean(ClassUtils.resolveClassName(FACTORY_BEAN, classes));
        Object context = get(factoryType, "usingContext", factory);
        if (!contextType.isInstance(context)) {
            return null;
        }
        allow(contextType, "allowOverridingMethodAlterParameterConstraint", context);
        allow(contextType, "allowParallelMethodsDefineParameterConstraints", context);
        allow(contextType, "allowMultipleCascadedValidationOnReturnValues", context);
        return get(contextType, "getValidator", context);
    }

    private static Object get(Class<?> type, String name, Object target) {
        return Objects.requireNonNull(ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, name), target));
    }

    private static void allow(Class<?> type, String name, Object context) {
        Method option = ClassUtils.getMethod(type, name, boolean.class);
        ReflectionUtils.invokeMethod(option, context, true);
    }
}
