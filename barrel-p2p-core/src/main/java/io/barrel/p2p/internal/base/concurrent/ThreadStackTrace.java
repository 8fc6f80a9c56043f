package io.barrel.p2p.internal.base.concurrent;

/** Carries the stack trace of another thread into the log. */
public final class ThreadStackTrace extends Exception {

    private static final long serialVersionUID = 1L;

    /** Takes the stack trace that the thread has now. */
    public ThreadStackTrace(Thread thread) {
        super("where the thread " + thread.getName() + " is at the moment");
        setStackTrace(thread.getStackTrace());
    }
}
