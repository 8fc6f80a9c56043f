package io.barrel.p2p.spring.boot.internal.method;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import org.jspecify.annotations.Nullable;
import org.springframework.core.CoroutinesUtils;
import org.springframework.core.PropagationContextElement;
import reactor.core.Disposable;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

/**
 * A call of a suspend function, and its result. Only if {@link SuspendFunctions#areCallable}.
 *
 * <p>The threads of the call's dispatchers record its coroutines in a concurrent map, and any thread may cancel it.
 */
final class CoroutineCall extends CompletableFuture<@Nullable Object> {

    private static final CoroutineContext.Key<Tracker> KEY = new CoroutineContext.Key<>() {};

    /** The coroutines of the call that have begun and not ended, each with its end. */
    private final Map<Job, CompletableFuture<Unit>> running = new ConcurrentHashMap<>();

    private final Disposable subscription;

    /** Calls the function on this thread, until it suspends. */
    CoroutineCall(Method method, Object bean, @Nullable Object[] arguments) {
        // Apart from the tracker, this is the context that Spring uses by default.
        CoroutineContext context = Dispatchers.getUnconfined().plus(new Tracker());
        if (Hooks.isAutomaticContextPropagationEnabled()) {
            context = context.plus(new PropagationContextElement());
        }
        subscription = Mono.from(CoroutinesUtils.invokeSuspendingFunction(context, method, bean, arguments))
                .subscribe(this::complete, this::completeExceptionally, () -> complete(null));
    }

    /**
     * Cancels the function and waits for its end, whatever interrupts this thread. A coroutine that the function has
     * detached from its own is neither cancelled nor awaited.
     */
    void cancelAndJoin() {
        subscription.dispose();
        while (running.keySet().stream().anyMatch(Job::isCancelled)) {
            running.entrySet().stream()
                    .filter(coroutine -> coroutine.getKey().isCancelled())
                    .forEach(coroutine -> coroutine.getValue().join());
        }
        cancel(false);
    }

    /**
     * Sees every coroutine that inherits the context. Joining the first is not enough: a Spring proxy calls its target
     * in a coroutine that is cancelled with the caller's, but is not its child.
     */
    private final class Tracker extends AbstractCoroutineContextElement implements ThreadContextElement<Unit> {

        Tracker() {
            super(KEY);
        }

        @Override
        public Unit updateThreadContext(CoroutineContext context) {
            Job job = context.get(Job.Key);
            CompletableFuture<Unit> end = new CompletableFuture<>();
            if (job != null && running.putIfAbsent(job, end) == null) {
                job.invokeOnCompletion(cause -> {
                    running.remove(job, end);
                    end.complete(Unit.INSTANCE);
                    return Unit.INSTANCE;
                });
            }
            return Unit.INSTANCE;
        }

        @Override
        public void restoreThreadContext(CoroutineContext context, Unit state) {
            /* The thread was not changed. */
        }
    }
}
