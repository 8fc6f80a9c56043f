package io.barrel.p2p.spring.boot.internal.support;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.springframework.util.ClassUtils;

/** The transaction of the current thread. Works without spring-tx on the class path: then there is none. */
public final class Transactions {

    private static final boolean PRESENT = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronization", Transactions.class.getClassLoader());

    private final Logger logger;
    private final AtomicLong nextWarning = new AtomicLong(System.nanoTime());

    /** Creates an instance logging what actions throw after a commit to the given logger, one warning a minute. */
    public Transactions(Logger logger) {
        this.logger = logger;
    }

    /** Whether the current thread is in a transaction. */
    public static boolean isActive() {
        return PRESENT && AfterCommitSynchronization.isInTransaction();
    }

    /**
     * Runs an action after the commit of the current thread's transaction, or at once if there is none.
     *
     * @param what the action, as messages name it, such as {@code publish to news}
     * @return the action's result; fails with {@link java.util.concurrent.CancellationException} if there is no commit
     */
    public <T> CompletionStage<T> afterCommit(String what, Supplier<CompletionStage<T>> action) {
        return isActive()
                ? AfterCommitSynchronization.register(what, action, thrown -> log(what, thrown))
                : action.get();
    }

    /** It is too late for a rollback. The node reports a stage that fails, but not all that is thrown. */
    private void log(String what, RuntimeException thrown) {
        long now = System.nanoTime();
        long due = nextWarning.get();
        boolean warns = now - due >= 0 && nextWarning.compareAndSet(due, now + TimeUnit.MINUTES.toNanos(1));
        logger.atLevel(warns ? Level.WARN : Level.DEBUG)
                .setCause(thrown)
                .log("The transaction was committed, but this node could not {}", what);
    }
}
