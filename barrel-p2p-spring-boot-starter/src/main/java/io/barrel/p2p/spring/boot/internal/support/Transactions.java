package io.barrel.p2p.spring.boot.internal.support;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.util.ClassUtils;

/**
 * The transaction of the current thread. Works without spring-tx on the class path: then there is none. Any thread may
 * call it; it shares only the atomic time of the next warning.
 */
public final class Transactions {

    private static final boolean PRESENT = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronization", Transactions.class.getClassLoader());

    private final Logger logger;
    private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());

    /** Creates an instance that reports lost work to the given logger, with one warning a minute. */
    public Transactions(Logger logger) {
        this.logger = logger;
    }

    /** Whether spring-tx is on the class path. */
    public static boolean areSupported() {
        return PRESENT;
    }

    /** Whether the current thread has the resources of a transaction, even of one that has just ended. */
    public static boolean isActive() {
        return PRESENT && ThreadTransaction.isActive();
    }

    /** The transaction of the current thread; null if there is none, or it has ended. */
    public static @Nullable ThreadTransaction open() {
        return PRESENT ? ThreadTransaction.open() : null;
    }

    /**
     * Runs an action after the commit of the current thread's transaction, or at once if none is open.
     *
     * @param what the action, as messages name it, such as {@code publish to news}
     * @return the action's result; fails with {@link java.util.concurrent.CancellationException} if there is no commit
     */
    public <T> CompletionStage<T> afterCommit(String what, Supplier<CompletionStage<T>> action) {
        ThreadTransaction transaction = open();
        return transaction == null
                ? action.get()
                : AfterCommitSynchronization.register(transaction, what, action, this);
    }

    /** Logs that deferred work may be lost, because its caller cannot wait for the stage within the transaction. */
    public void report(String message, @Nullable Throwable cause) {
        long now = System.nanoTime();
        long due = nextWarning.get();
        boolean warns = now - due >= 0 && nextWarning.compareAndSet(due, now + TimeUnit.MINUTES.toNanos(1));
        logger.atLevel(warns ? Level.WARN : Level.DEBUG).setCause(cause).log("{}", message);
    }
}
