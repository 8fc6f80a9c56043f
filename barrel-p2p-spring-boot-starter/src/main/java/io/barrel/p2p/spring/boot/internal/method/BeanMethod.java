package io.barrel.p2p.spring.boot.internal.method;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;

/**
 * A method of a bean that is called for messages or broadcasts.
 *
 * @param <M> the type that it is called for
 */
public final class BeanMethod<M> {

    private final String name;
    private final TargetInvoker invoker;
    private final Supplier<Object> bean;
    private final List<MethodArgument<M>> arguments;
    private final @Nullable ArgumentValidation validation;

    /**
     * Creates a method.
     *
     * @param name its name in log lines
     * @param invoker calls the method
     * @param bean provides the bean, at each call because beans may be lazy or have any scope
     * @param arguments provide the values of its parameters
     * @param validation checks the arguments; null if there is no validator
     */
    BeanMethod(
            String name,
            TargetInvoker invoker,
            Supplier<Object> bean,
            List<MethodArgument<M>> arguments,
            @Nullable ArgumentValidation validation) {
        this.name = name;
        this.invoker = invoker;
        this.bean = bean;
        this.arguments = List.copyOf(arguments);
        this.validation = validation;
    }

    /** Its name in log lines. */
    public String name() {
        return name;
    }

    /**
     * Calls the method and returns its result.
     *
     * @throws PayloadException if the payload cannot be converted or is not valid; the method was not called
     * @throws InvocationTargetException with the exception that it threw, or the reason why it could not be called
     */
    public @Nullable Object call(M message) throws PayloadException, InvocationTargetException {
        @Nullable Object[] values = new Object[arguments.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = arguments.get(i).of(message);
        }
        try {
            Object called = bean.get();
            if (validation != null) {
                validation.check(called, values);
            }
            return invoker.invoke(called, values);
        } catch (IllegalAccessException | RuntimeException e) {
            throw new InvocationTargetException(e);
        }
    }

    /**
     * As {@link #call}, but waits until a suspend function has ended. An interrupt cancels its coroutine. One that
     * ignores this holds the thread, as a method does that ignores its interrupt.
     */
    public void callAndWait(M message) throws PayloadException, InvocationTargetException {
        if (call(message) instanceof CompletableFuture<?> later) {
            try {
                // Not get() on the future itself, which prints its failure.
                Throwable failure = later.handle((value, thrown) -> thrown).get();
                if (failure != null) {
                    throw new InvocationTargetException(Futures.cause(failure));
                }
            } catch (ExecutionException e) {
                throw new InvocationTargetException(e.getCause());
            } catch (InterruptedException e) {
                if (KotlinDetector.isSuspendingFunction(invoker.method())) {
                    ((CoroutineCall) later).cancelAndJoin();
                }
                Thread.currentThread().interrupt();
                throw new InvocationTargetException(e);
            }
        }
    }

    /** What the method has thrown, given the failure that {@link ApplicationCode} reports for its call. */
    public static Throwable thrown(Throwable failure) {
        return Throwables.original(failure) instanceof InvocationTargetException call
                ? Throwables.printable(call.getTargetException())
                : failure;
    }
}
