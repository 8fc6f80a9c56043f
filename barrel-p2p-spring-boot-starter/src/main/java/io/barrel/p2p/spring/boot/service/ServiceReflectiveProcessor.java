package io.barrel.p2p.spring.boot.service;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Type;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.annotation.ReflectiveProcessor;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/** Lets a native image call a service's methods, and read and write their arguments, results and exceptions as JSON. */
final class ServiceReflectiveProcessor implements ReflectiveProcessor {

    private final BindingReflectionHintsRegistrar binding = new BindingReflectionHintsRegistrar();

    @Override
    public void registerReflectionHints(ReflectionHints hints, AnnotatedElement element) {
        if (!(element instanceof Class<?> bean)) {
            return;
        }
        Class<?> declared = ClassUtils.getUserClass(bean);
        P2pService annotation = AnnotatedElementUtils.getMergedAnnotation(declared, P2pService.class);
        if (annotation == null) {
            return;
        }
        ServiceContract contract =
                ServiceContract.ofBean("The @P2pService " + declared.getName(), declared, annotation.type());
        for (ServiceMethod method : contract.methods().values()) {
            hints.registerMethod(method.method(), ExecutableMode.INVOKE);
            binding.registerReflectionHints(hints, method.parameters().toArray(Type[]::new));
            binding.registerReflectionHints(hints, method.returned().type());
            for (Class<?> exception : method.exceptions()) {
                registerException(hints, exception);
            }
        }
    }

    private static void registerException(ReflectionHints hints, Class<?> exception) {
        for (Class<?> type = exception; !ServiceContract.isLibraryType(type); type = type.getSuperclass()) {
            hints.registerType(
                    type,
                    MemberCategory.INVOKE_DECLARED_CONSTRUCTORS,
                    MemberCategory.INVOKE_PUBLIC_METHODS,
                    MemberCategory.INVOKE_DECLARED_METHODS,
                    MemberCategory.ACCESS_DECLARED_FIELDS);
        }
    }
}
