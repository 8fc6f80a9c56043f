package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.spring.boot.internal.method.DeclaredTypes;
import io.barrel.p2p.spring.boot.internal.method.ReturnType;
import io.barrel.p2p.spring.boot.internal.method.SuspendFunctions;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * A method that can be called with JSON.
 *
 * @param method the method
 * @param parameters the types of its parameters, type variables of its class resolved
 * @param returned what it returns, type variables of its class resolved
 * @param exceptions what it declares to throw, type variables of its class resolved
 * @param idempotent whether it may be called twice for one call
 * @param oneWay whether a client sends its calls without waiting for them
 */
record ServiceMethod(
        Method method,
        List<Type> parameters,
        ReturnType returned,
        List<Class<?>> exceptions,
        boolean idempotent,
        boolean oneWay) {

    /**
     * Reads a method of a service.
     *
     * @param owner the bean or interface with the method, as the beginning of a sentence
     * @param type the class that type variables are resolved for
     * @throws InvalidMethodException if it cannot be called with JSON
     */
    static ServiceMethod of(String owner, Class<?> type, Method method) {
        if (method.getTypeParameters().length > 0) {
            throw new InvalidMethodException(
                    owner + " has the method " + method.getName()
                            + " with its own type parameters, which JSON cannot express",
                    "Declare them on the interface instead, or use actual types.",
                    null);
        }
        if (KotlinDetector.isSuspendingFunction(method) && !SuspendFunctions.areCallable()) {
            throw new InvalidMethodException(
                    owner + " has the suspend function " + method.getName()
                            + ", and the libraries to call it are missing",
                    SuspendFunctions.REMEDY,
                    null);
        }
        List<Type> parameters = SuspendFunctions.parameterTypes(method).stream()
                .map(parameter -> DeclaredTypes.resolve(parameter, type))
                .toList();
        for (Type parameter : parameters) {
            if (ReturnType.isAsyncType(parameter)
                    || AutoCloseable.class.isAssignableFrom(
                            ResolvableType.forType(parameter).toClass())) {
                throw new InvalidMethodException(
                        owner + " has the method " + method.getName() + ", which takes a " + parameter.getTypeName()
                                + " that cannot be written as JSON",
                        "Take the value itself.",
                        null);
            }
        }
        Type result = DeclaredTypes.resolve(SuspendFunctions.returnType(method), type);
        ReturnType returned =
                KotlinDetector.isSuspendingFunction(method) ? new ReturnType(result, true) : ReturnType.of(result);
        if (returned.isNestedAsync()) {
            throw new InvalidMethodException(
                    owner + " has the method " + method.getName() + ", which returns a "
                            + returned.type().getTypeName() + " that cannot be written as JSON",
                    "Return the value itself, or a CompletionStage of it.",
                    null);
        }
        boolean idempotent = AnnotatedElementUtils.hasAnnotation(method, P2pIdempotent.class)
                || AnnotatedElementUtils.isAnnotated(method.getDeclaringClass(), P2pIdempotent.class);
        boolean oneWay = AnnotatedElementUtils.hasAnnotation(method, P2pOneWay.class);
        if (oneWay && result != void.class) {
            throw new InvalidMethodException(
                    owner + " has the @P2pOneWay method " + method.getName() + ", which returns a "
                            + result.getTypeName() + " although its calls have no reply",
                    "Return void, or remove @P2pOneWay.",
                    null);
        }
        if (!oneWay
                && !type.isInterface()
                && AnnotatedElementUtils.hasAnnotation(AopUtils.getMostSpecificMethod(method, type), P2pOneWay.class)) {
            throw new InvalidMethodException(
                    owner + " has @P2pOneWay on its method " + method.getName() + ", where no client sees it",
                    "Move it to the method of " + method.getDeclaringClass().getSimpleName() + ".",
                    null);
        }
        return new ServiceMethod(method, parameters, returned, exceptions(type, method), idempotent, oneWay);
    }

    private static List<Class<?>> exceptions(Class<?> type, Method method) {
        List<Class<?>> exceptions = new ArrayList<>();
        for (Type exception : method.getGenericExceptionTypes()) {
            exceptions.add(ResolvableType.forType(DeclaredTypes.resolve(exception, type))
                    .resolve(Throwable.class));
        }
        return exceptions;
    }

    /** The method as text, as in {@code price(String)}. */
    String text() {
        return Stream.of(method.getParameterTypes())
                .limit(parameters.size())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }
}
