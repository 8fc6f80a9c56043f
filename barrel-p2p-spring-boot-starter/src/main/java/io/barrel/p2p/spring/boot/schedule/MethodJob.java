package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.jdbc.RunAdmission;
import io.barrel.p2p.spring.boot.internal.jdbc.RunRecords;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.method.BeanMethod;
import io.barrel.p2p.spring.boot.internal.method.RetryableMethods;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.reflect.InvocationTargetException;
import java.util.function.Consumer;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/**
 * The job of a {@link P2pScheduled} or {@link ReminderListener} method. Needs no spring-tx or spring-jdbc.
 *
 * @param publishLimit tells the node of the limit on its runs, if it has one; run before the node is given the job
 */
record MethodJob(AnnotatedMethod method, Job delegate, Runnable publishLimit) implements Job {

    /**
     * The job that calls a method, and throws what it throws.
     *
     * @param limit applies the admission to its job or topic
     * @throws InvalidMethodException if {@code exactlyOnce} is set, but the method cannot run exactly once
     */
    static MethodJob of(
            AnnotatedMethod method, BeanMethod<Occurrence> bound, boolean exactlyOnce, Consumer<RunAdmission> limit) {
        Job job = occurrence -> call(bound, occurrence);
        if (!exactlyOnce) {
            return new MethodJob(method, job, () -> {});
        }
        if (KotlinDetector.isSuspendingFunction(method.method())) {
            throw method.invalid(
                    "has exactlyOnce, but is a suspend function, which leaves the thread of its transaction",
                    "Remove suspend: the function is called on a thread that may block.");
        }
        if (RetryableMethods.repeatsWithinCall(method.targetClass(), method.method()) && !method.bypassesProxy()) {
            throw method.invalid(
                    "has exactlyOnce and @Retryable, whose tries share one transaction, so the writes of a failed try"
                            + " would be committed too",
                    "Remove @Retryable from the method and its class, and set the attempts and backoff of the job or"
                            + " reminder: each attempt has its own transaction.");
        }
        RunRecords records = records(method);
        RunAdmission admission = method.beanFactory().getBean(RunAdmission.class);
        Job once = new ExactlyOnceJob(job, records, admission, RunTransaction.of(method, records.dataSource()));
        limit.accept(admission);
        return new MethodJob(method, once, admission::publishAdded);
    }

    @Override
    public void run(Occurrence occurrence) throws Exception {
        delegate.run(occurrence);
    }

    private static RunRecords records(AnnotatedMethod method) {
        BeanFactory beans = method.beanFactory();
        RunRecords records = beans.getBeanProvider(RunRecords.class).getIfAvailable();
        if (records == null) {
            String property = beans.getBeanProvider(Database.class).getIfAvailable() == null
                    ? "barrel.p2p.jdbc.enabled"
                    : "barrel.p2p.jdbc.exactly-once.enabled";
            throw method.invalid(
                    "has exactlyOnce, which needs the table p2p_run, but " + property + " is false",
                    "Set " + property + "=true, or remove exactlyOnce.");
        }
        return records;
    }

    private static void call(BeanMethod<Occurrence> method, Occurrence occurrence) throws Exception {
        try {
            method.callAndWait(occurrence);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
        }
    }
}
