package io.barrel.p2p.spring.boot.service;

import io.barrel.p2p.spring.boot.internal.method.SuspendFunctions;
import java.lang.reflect.Method;

/**
 * How a call identifies a method.
 *
 * @param name name of the method
 * @param parameters number of its parameters
 */
record Signature(String name, int parameters) {

    static Signature of(Method method) {
        return new Signature(
                method.getName(), SuspendFunctions.parameterTypes(method).size());
    }

    /** The signature as text, as in {@code price/1}. */
    @Override
    public String toString() {
        return name + "/" + parameters;
    }
}
