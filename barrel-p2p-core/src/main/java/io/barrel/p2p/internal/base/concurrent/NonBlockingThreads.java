package io.barrel.p2p.internal.base.concurrent;

/** Recognizes the threads that Reactor or Netty forbid to block. By name, because Reactor may be missing. */
public final class NonBlockingThreads {

    private static final String REACTOR = "reactor.core.scheduler.NonBlocking";
    private static final String NETTY = "io.netty.util.concurrent.FastThreadLocalThread";

    private NonBlockingThreads() {}

    /** Whether the calling thread is one. Uses reflection, so call it only before a wait. */
    public static boolean includeCurrent() {
        Thread thread = Thread.currentThread();
        return isA(REACTOR, thread) || (isA(NETTY, thread) && !permitsBlocking(thread));
    }

    private static boolean isA(String type, Thread thread) {
        try {
            return load(type, thread).isInstance(thread);
        } catch (ClassNotFoundException missing) {
            return false;
        }
    }

    private static boolean permitsBlocking(Thread thread) {
        try {
            return (Boolean)
                    load(NETTY, thread).getMethod("permitBlockingCalls").invoke(thread);
        } catch (ReflectiveOperationException unknown) {
            return false;
        }
    }

    private static Class<?> load(String type, Thread thread) throws ClassNotFoundException {
        return Class.forName(type, false, thread.getClass().getClassLoader());
    }
}
