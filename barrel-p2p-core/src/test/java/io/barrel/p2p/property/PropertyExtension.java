package io.barrel.p2p.property;

import io.barrel.testsupport.Seeds;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;
import org.junit.platform.commons.support.ReflectionSupport;

/** Runs the tries of a {@link Property} as one test, up to the first failure. */
final class PropertyExtension extends TypeBasedParameterResolver<Inputs> implements InvocationInterceptor {

    private static final String SEED = "property.seed";

    /** JUnit resolves an argument even for the invocation that is skipped. */
    @Override
    public Inputs resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return new Inputs(0);
    }

    @Override
    public void interceptTestMethod(
            Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context) {
        invocation.skip();
        Method method = call.getExecutable();
        check(
                Seeds.count(method.getAnnotation(Property.class).tries()),
                context.getConfigurationParameter(SEED),
                inputs -> ReflectionSupport.invokeMethod(method, context.getRequiredTestInstance(), inputs));
    }

    static void check(int tries, Optional<String> onlySeed, Consumer<Inputs> property) {
        LongStream seeds = onlySeed.isPresent()
                ? LongStream.of(Long.parseLong(onlySeed.get()))
                : new SplittableRandom().longs(tries);
        seeds.forEach(seed -> {
            try {
                property.accept(new Inputs(seed));
            } catch (Throwable e) {
                throw new AssertionError("Fails with -D" + SEED + "=" + seed + ": " + e, e);
            }
        });
    }
}
