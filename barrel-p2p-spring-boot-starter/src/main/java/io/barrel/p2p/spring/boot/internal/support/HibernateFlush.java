package io.barrel.p2p.spring.boot.internal.support;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.util.ReflectionUtils;

/**
 * Calls back between Hibernate's flush and its commit. The flush takes row locks, checks constraints and calls entity
 * listeners, and it follows all callbacks of Spring. Used by the thread of the transaction.
 */
public final class HibernateFlush {

    private static final String CALLS_BACK = "notifySynchronizationsBeforeTransactionCompletion";

    private HibernateFlush() {}

    /**
     * Registers a callback, which may throw to roll the transaction back.
     *
     * @param transaction the transaction object of a manager
     * @return false if that is no active transaction of Hibernate
     */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    static boolean after(Object transaction, Runnable callback) {
        Object holder = Getters.call(transaction, "getEntityManagerHolder");
        holder = holder == null ? Getters.call(transaction, "getSessionHolder") : holder;
        Object hibernate = Getters.call(holder, "getEntityManager", "getTransaction");
        Method register = hibernate == null
                ? null
                : ReflectionUtils.findMethod(hibernate.getClass(), "registerSynchronization", (Class<?>[]) null);
        if (register == null || !Boolean.TRUE.equals(Getters.call(hibernate, "isActive"))) {
            return false;
        }
        Class<?>[] type = register.getParameterTypes();
        Object synchronization = Proxy.newProxyInstance(type[0].getClassLoader(), type, (proxy, method, arguments) -> {
            if (method.getName().equals("beforeCompletion")) {
                callback.run();
            }
            return switch (method.getName()) {
                case "equals" -> proxy == arguments[0];
                case "hashCode" -> callback.hashCode();
                case "toString" -> callback.toString();
                default -> null;
            };
        });
        ReflectionUtils.makeAccessible(register);
        ReflectionUtils.invokeMethod(register, hibernate, synchronization);
        return true;
    }

    /** Whether Hibernate is calling its synchronizations. It fails if one is added meanwhile. */
    static boolean isCallingBack() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals(CALLS_BACK)));
    }

    /** Lets a native image do the same. */
    public static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            for (String type : List.of(
                    "org.springframework.orm.jpa.JpaTransactionManager$JpaTransactionObject",
                    "org.springframework.orm.jpa.hibernate.HibernateTransactionManager$HibernateTransactionObject",
                    "org.springframework.orm.jpa.EntityManagerHolder",
                    "org.hibernate.internal.AbstractSharedSessionContract",
                    "org.hibernate.engine.transaction.internal.TransactionImpl")) {
                hints.reflection().registerTypeIfPresent(classLoader, type, MemberCategory.INVOKE_DECLARED_METHODS);
            }
            hints.proxies().registerJdkProxy(TypeReference.of("jakarta.transaction.Synchronization"));
        }
    }
}
