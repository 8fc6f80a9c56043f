package io.barrel.p2p.spring.boot.lock;

import io.barrel.p2p.internal.base.concurrent.Futures;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.lock.LockLostException;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.MethodClassKey;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.function.SingletonSupplier;

/** Holds the lock of a {@link P2pLock} method. Any thread may call it; the methods are cached in a concurrent map. */
final class LockInterceptor implements MethodInterceptor {

    /** Stands behind the advice of transactions, and so sees the method's own. */
    static final MethodInterceptor COMMIT_CHECK = call -> {
        checkBeforeCommit(Transactions.open(), current());
        return call.proceed();
    };

    private static final Logger logger = LoggerFactory.getLogger(P2pLock.class);
    private static final ThreadLocal<@Nullable DistributedLock> CURRENT = new ThreadLocal<>();

    private final ConfigurableBeanFactory beans;
    private final Supplier<P2pLocks> locks;
    private final Map<MethodClassKey, LockedMethod> methods = new ConcurrentHashMap<>();

    LockInterceptor(ConfigurableBeanFactory beans, Supplier<P2pLocks> locks) {
        this.beans = beans;
        this.locks = SingletonSupplier.of(locks);
    }

    static DistributedLock current() {
        DistributedLock lock = CURRENT.get();
        if (lock == null) {
            throw new IllegalStateException(
                    "This thread does not run a method with @P2pLock that was called through its proxy");
        }
        return lock;
    }

    private static void checkBeforeCommit(@Nullable ThreadTransaction transaction, DistributedLock lock) {
        if (transaction != null) {
            transaction.beforeCommit(lock::requireHeld);
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        Class<?> type = AopUtils.getTargetClass(Objects.requireNonNull(call.getThis()));
        LockedMethod method = methods.computeIfAbsent(
                new MethodClassKey(call.getMethod(), type), same -> read(call.getMethod(), type));
        String key = method.keyOf(call.getArguments());
        ThreadTransaction enclosing = Transactions.open();
        try (Hold hold = new Hold(
                method.returnsStage()
                        ? locks.get().acquireDetached(key, method.waitFor())
                        : locks.get().acquire(key, method.waitFor()))) {
            if (enclosing != null) {
                hold.extendTo(enclosing);
            }
            Object result = proceed(call, hold.lock);
            return method.returnsStage() && result instanceof CompletionStage<?> stage ? hold.extendTo(stage) : result;
        }
    }

    private LockedMethod read(Method called, Class<?> type) {
        Method method = AopUtils.getMostSpecificMethod(called, type);
        P2pLock annotation = Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(method, P2pLock.class));
        return LockedMethod.of(
                new AnnotatedMethod(beans, type.getSimpleName(), type, method, P2pLock.class), annotation);
    }

    private static @Nullable Object proceed(MethodInvocation call, DistributedLock lock) throws Throwable {
        DistributedLock outer = CURRENT.get();
        CURRENT.set(lock);
        try {
            return call.proceed();
        } finally {
            if (outer == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(outer);
            }
        }
    }

    /** Closes a lock when the call, the enclosing transaction and the returned stage have all ended. */
    private static final class Hold implements AutoCloseable {

        private final DistributedLock lock;
        private final AtomicInteger users = new AtomicInteger(1);

        Hold(DistributedLock lock) {
            this.lock = lock;
        }

        void extendTo(ThreadTransaction transaction) {
            checkBeforeCommit(transaction, lock);
            transaction.onEnd(status -> {
                try {
                    close();
                } catch (LockLostException e) {
                    if (status != TransactionSynchronization.STATUS_ROLLED_BACK) {
                        logger.atWarn().log("A lock was lost while its transaction committed: {}", e.getMessage());
                    }
                }
            });
            users.incrementAndGet();
        }

        /** A stage of its own, so that the lock is closed whatever the caller does with that. */
        @SuppressWarnings("FutureReturnValueIgnored") // it completes the result
        <T> CompletableFuture<T> extendTo(CompletionStage<T> stage) {
            CompletableFuture<T> result = stage.toCompletableFuture().newIncompleteFuture();
            users.incrementAndGet();
            stage.whenComplete((value, failure) -> {
                try {
                    close();
                    Futures.complete(result, value, failure);
                } catch (LockLostException e) {
                    result.completeExceptionally(failure == null ? e : failure);
                }
            });
            return result;
        }

        /** Throws {@link LockLostException} if the lock is lost, also while others still use it. */
        @Override
        public void close() {
            boolean wasHeld = lock.isHeld();
            if (users.decrementAndGet() == 0) {
                lock.close();
            }
            if (!wasHeld) {
                throw new LockLostException(lock.key());
            }
        }
    }
}
