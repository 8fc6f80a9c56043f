package io.barrel.p2p.spring.boot.internal.support;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction of the current thread, which knows whether it has ended. Spring does not tell: a transaction counts as
 * active in its {@code afterCommit} callbacks, and again in a method that joins it from a
 * {@code @TransactionalEventListener}. So an instance is registered when a transaction begins. If the manager is no
 * bean, it is registered at its first use, and learns of the end only afterwards.
 *
 * <p>The transaction's thread uses it. With JTA, another thread may complete it, which a volatile flag shows.
 */
public final class ThreadTransaction implements TransactionSynchronization {

    private static final ThreadLocal<ThreadTransaction> innermost = new ThreadLocal<>();

    private static final TransactionExecutionListener LISTENER = new TransactionExecutionListener() {
        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null && transaction.isNewTransaction() && isActive()) {
                register(transaction);
            }
        }

        @Override
        public void beforeCommit(TransactionExecution transaction) {
            ThreadTransaction current = of(transaction);
            if (current != null) {
                current.committing = true;
                current.beforeCommit.stream()
                        .filter(callback -> !current.afterFlush(callback))
                        .forEach(Runnable::run);
            }
        }

        @Override
        public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
            ThreadTransaction current = of(transaction);
            if (current != null && (current.refusal != null || isRefusal(failure))) {
                current.status = STATUS_ROLLED_BACK;
            }
            afterRollback(transaction, failure);
        }

        @Override
        public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
            ThreadTransaction current = of(transaction);
            if (current != null) {
                current.runCallbacks();
                current.unbind();
                if (current.refusal != null && failure == null) {
                    // Hibernate has wrapped it, and the application may retry by its class.
                    throw current.refusal;
                }
            }
        }
    };

    /** Null if its begin was not seen. */
    private final @Nullable TransactionExecution execution;

    private final @Nullable ThreadTransaction outer = current();
    private final Map<Object, Object> resources = new HashMap<>();
    private final List<Runnable> beforeCommit = new ArrayList<>(0);
    private final Queue<IntConsumer> callbacks = new ArrayDeque<>(1);
    private @Nullable RuntimeException refusal;
    private boolean suspended;
    private boolean committing;
    private int status = STATUS_UNKNOWN;
    private volatile boolean ended;

    private ThreadTransaction(@Nullable TransactionExecution execution) {
        this.execution = execution;
    }

    /** Creates what makes each transaction manager of a context report its transactions. */
    public static BeanPostProcessor postProcessor() {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessBeforeInitialization(Object bean, String name) {
                if (bean instanceof PlatformTransactionManager
                        && bean instanceof ConfigurableTransactionManager manager
                        && !manager.getTransactionExecutionListeners().contains(LISTENER)) {
                    List<TransactionExecutionListener> all =
                            new ArrayList<>(manager.getTransactionExecutionListeners());
                    all.add(LISTENER);
                    manager.setTransactionExecutionListeners(all);
                }
                return bean;
            }
        };
    }

    static boolean isActive() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive();
    }

    /** The open transaction, if any. What has waited for one that has ended runs first, so calls keep their order. */
    static @Nullable ThreadTransaction open() {
        ThreadTransaction current = current();
        if (current == null || current.suspended) {
            return isActive() ? register(null) : null;
        }
        if (current.ended) {
            current.runCallbacks();
        }
        return current.ended || !isActive() ? null : current;
    }

    private static @Nullable ThreadTransaction current() {
        ThreadTransaction current = innermost.get();
        // Some failures reach neither the listener nor this thread.
        if (current != null && (current.execution == null ? current.ended : current.execution.isCompleted())) {
            current.unbind();
            return current();
        }
        return current;
    }

    private static @Nullable ThreadTransaction of(TransactionExecution execution) {
        ThreadTransaction current = current();
        return current != null && execution.equals(current.execution) ? current : null;
    }

    /** Whether the database has refused a commit, for a constraint, a trigger or a conflicting transaction. */
    private static boolean isRefusal(@Nullable Throwable failure) {
        return failure != null
                && failure.getCause() instanceof SQLException refusal
                && String.valueOf(refusal.getSQLState()).matches("(2[237]|P0)...|40(?!003)...");
    }

    private static ThreadTransaction register(@Nullable TransactionExecution execution) {
        ThreadTransaction transaction = new ThreadTransaction(execution);
        TransactionSynchronizationManager.registerSynchronization(transaction);
        innermost.set(transaction);
        return transaction;
    }

    private void unbind() {
        if (outer == null) {
            innermost.remove();
        } else {
            innermost.set(outer);
        }
    }

    /** What features keep for the time of this transaction, each under a key of its own. */
    public Map<Object, Object> resources() {
        return resources;
    }

    /**
     * Calls back as late as possible before the commit, when the transaction has all its locks. The callback may throw
     * to roll it back. Returns false if it is too late for that.
     */
    public boolean beforeCommit(Runnable callback) {
        if (committing) {
            return !HibernateFlush.isCallingBack() && afterFlush(callback);
        }
        if (execution != null) {
            return beforeCommit.add(callback);
        }
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                callback.run();
            }
        });
        return true;
    }

    private boolean afterFlush(Runnable callback) {
        return execution instanceof DefaultTransactionStatus spring
                && HibernateFlush.after(spring.getTransaction(), () -> {
                    try {
                        callback.run();
                    } catch (RuntimeException e) {
                        refusal = e;
                        throw e;
                    }
                });
    }

    /** Calls back once with the status of its end, in the order of these calls. The callback must not throw. */
    public void onEnd(IntConsumer callback) {
        if (callbacks.isEmpty()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int reported) {
                    // The listener learns why a commit has failed.
                    if (status != STATUS_UNKNOWN || execution == null || !committing) {
                        runCallbacks();
                    }
                }
            });
        }
        callbacks.add(callback);
    }

    private void runCallbacks() {
        for (IntConsumer callback = callbacks.poll(); callback != null; callback = callbacks.poll()) {
            callback.accept(status);
        }
    }

    /** Before the application's callbacks, and after the evictions of caches. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public void suspend() {
        suspended = true;
    }

    @Override
    public void resume() {
        suspended = false;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        committing = execution == null;
    }

    /** A method that has only joined a transaction gets this callback too, and the status later if there is one. */
    @Override
    public void afterCommit() {
        status = STATUS_COMMITTED;
        ended = execution != null;
    }

    @Override
    public void afterCompletion(int reported) {
        status = reported == STATUS_UNKNOWN ? status : reported;
        ended = true;
        if (execution == null && equals(innermost.get())) {
            unbind();
        }
    }
}
