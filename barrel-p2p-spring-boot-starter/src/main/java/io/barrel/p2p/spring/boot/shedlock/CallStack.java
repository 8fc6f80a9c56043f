package io.barrel.p2p.spring.boot.shedlock;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Infers from the stack who requests a lock, because ShedLock does not inform its providers. */
final class CallStack {

    private static final String SCHEDULING = "org.springframework.scheduling.";

    /** Calls a method that has {@code @Scheduled}. */
    private static final String SCHEDULED_METHOD = SCHEDULING + "support.ScheduledMethodRunnable";

    /** The name prefixes of the classes that run any task of Spring's schedulers. */
    private static final List<String> SCHEDULERS = List.of(
            SCHEDULING + "support.DelegatingErrorHandlingRunnable",
            SCHEDULING + "concurrent.SimpleAsyncTaskScheduler",
            SCHEDULING + "config.Task$");

    private static final List<String> REFLECTION = List.of("java.lang.", "jdk.internal.", "io.micrometer.");

    private static final List<String> STARTING = List.of(
            "org.springframework.context.support.AbstractApplicationContext",
            "org.springframework.beans.factory.support.AbstractAutowireCapableBeanFactory");

    private static final String ASYNC = "org.springframework.aop.interceptor.AsyncExecutionInterceptor";

    /** Placeholder for a task whose method is not on the stack. */
    static final String ANY_TASK = "task";

    private final List<StackFrame> frames;

    private CallStack(List<StackFrame> frames) {
        this.frames = frames;
    }

    /** The caller on this thread. */
    static CallStack current() {
        return new CallStack(StackWalker.getInstance().walk(Stream::toList));
    }

    /** Names the task of Spring's scheduler that calls, in the same way on all nodes; null if no scheduler calls. */
    @Nullable
    String scheduledTask() {
        StackFrame called = null;
        for (StackFrame frame : frames) {
            if (called != null && frame.getClassName().equals(SCHEDULED_METHOD)) {
                return typeOf(called) + "." + called.getMethodName();
            }
            if (!isOf(frame, REFLECTION)) {
                called = frame;
            }
        }
        return has(SCHEDULERS) ? ANY_TASK : null;
    }

    /** The simple name of a class, without what a proxy adds: that may differ between nodes. */
    private static String typeOf(StackFrame frame) {
        String type = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1);
        int generated = type.startsWith("$Proxy") ? 0 : type.indexOf("$$");
        return generated < 0 ? type : type.substring(0, generated);
    }

    /** Whether a method with {@code @Async} calls. Its caller is not on the stack. */
    boolean isAsync() {
        return has(List.of(ASYNC));
    }

    /** Whether this thread creates a bean or refreshes a context, so that the node cannot start while it waits. */
    boolean isStarting() {
        return has(STARTING);
    }

    private boolean has(List<String> classes) {
        return frames.stream().anyMatch(frame -> isOf(frame, classes));
    }

    private static boolean isOf(StackFrame frame, List<String> classes) {
        return classes.stream().anyMatch(frame.getClassName()::startsWith);
    }
}
