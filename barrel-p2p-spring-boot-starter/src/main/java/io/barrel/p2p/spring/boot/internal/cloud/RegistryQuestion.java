package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.support.ContextPropagatingTaskDecorator;
import org.springframework.util.ClassUtils;

/**
 * One look-up of a name in other discovery clients. It has a thread of its own, with the caller's context class loader
 * and the context that is registered with Micrometer. Any thread may call it; the answer is in a future.
 */
final class RegistryQuestion {

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.cloud.RegistryMisses");

    private static final TaskDecorator REGISTERED_CONTEXT = ClassUtils.isPresent(
                    "io.micrometer.context.ContextSnapshotFactory", RegistryQuestion.class.getClassLoader())
            ? new ContextPropagatingTaskDecorator()
            : task -> task;

    private final long askedAt;
    private final @Nullable Answer previous;
    private final CompletableFuture<Answer> answer = new CompletableFuture<>();
    private final Thread thread;

    /** Only the question's thread uses it. */
    private List<ServiceInstance> listed = List.of();

    /** What the clients have listed, and when. It has no instances if they lack the name or have failed. */
    record Answer(List<ServiceInstance> instances, long at) {}

    private RegistryQuestion(
            String name, Supplier<List<ServiceInstance>> clients, @Nullable Answer previous, LongSupplier nanos) {
        this.askedAt = nanos.getAsLong();
        this.previous = previous;
        Runnable lookUp = REGISTERED_CONTEXT.decorate(() -> listed = List.copyOf(clients.get()));
        Runnable task = () -> {
            ApplicationCode.run(lookUp::run, failure -> logFailure("A discovery client", name, failure));
            // Other callers continue on this thread, so it must no longer have the context of the first.
            answer.complete(new Answer(listed, nanos.getAsLong()));
        };
        this.thread = new Thread(null, task, "barrel-p2p-cloud-lookup", 0, false);
    }

    /** Starts a question. Until it has an answer, the latest one is {@code previous}. */
    static RegistryQuestion ask(
            String name, Supplier<List<ServiceInstance>> clients, @Nullable Answer previous, LongSupplier nanos) {
        RegistryQuestion question = new RegistryQuestion(name, clients, previous, nanos);
        question.thread.setDaemon(true);
        question.thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        question.thread.start();
        return question;
    }

    long askedAt() {
        return askedAt;
    }

    boolean isOpen() {
        return !answer.isDone();
    }

    /** Completes normally when the clients have returned. Cancelling it does not end the question. */
    CompletableFuture<List<ServiceInstance>> instances() {
        return answer.thenApply(Answer::instances);
    }

    @Nullable
    Answer latestAnswer() {
        return isOpen() ? previous : answer.join();
    }

    /** Interrupts the clients. The question stays open until they return. */
    void interrupt() {
        if (isOpen()) {
            thread.interrupt();
        }
    }

    static void logFailure(String client, String name, Throwable failure) {
        logger.warn("{} failed to look up {}, which the cluster knows too", client, name, failure);
    }
}
