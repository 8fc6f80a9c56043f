package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.ReflectionHints;
import org.springframework.aot.hint.annotation.ReflectiveProcessor;

/** Lets an annotated method be called, and its payloads be read and written as JSON, in a native image. */
public final class PayloadReflectiveProcessor implements ReflectiveProcessor {

    private final BindingReflectionHintsRegistrar binding = new BindingReflectionHintsRegistrar();

    @Override
    public void registerReflectionHints(ReflectionHints hints, AnnotatedElement element) {
        if (element instanceof Method method) {
            hints.registerMethod(method, ExecutableMode.INVOKE);
            for (Type parameter : SuspendFunctions.parameterTypes(method)) {
                binding.registerReflectionHints(hints, parameter);
            }
            binding.registerReflectionHints(
                    hints, ReturnType.of(SuspendFunctions.returnType(method)).type());
        }
    }
}
