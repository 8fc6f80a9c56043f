package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.spring.boot.internal.support.Getters;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The JPA entity manager or Hibernate session of a run's transaction. It is reached by reflection, because the starter
 * depends on neither spring-orm nor Hibernate. Used by the thread of the run.
 */
final class RunEntityManager {

    private static final String RESOLVER = "org.hibernate.context.spi.CurrentTenantIdentifierResolver";

    /** What the transaction manager calls for a transaction that only joins or suspends that of the run. */
    private static final Set<String> UNCHECKED = Set.of("getTransaction", "isOpen", "toString", "hashCode");

    private final Object holder;
    private final Field field;
    private final Object entityManager;

    private RunEntityManager(Object holder) {
        this.holder = holder;
        this.field = Objects.requireNonNull(
                ReflectionUtils.findField(holder.getClass(), "entityManager"), "not an EntityManagerHolder");
        ReflectionUtils.makeAccessible(field);
        this.entityManager = Objects.requireNonNull(ReflectionUtils.getField(field, holder));
    }

    /** That of a transaction that has begun on this thread; null if its manager is not one of spring-orm. */
    static @Nullable RunEntityManager of(RunTransaction transaction) {
        Object factory = transaction.entityManagerFactory();
        Object holder = factory == null ? null : TransactionSynchronizationManager.getResource(factory);
        return holder == null ? null : new RunEntityManager(holder);
    }

    /** Returns a test of whether this thread has since selected another tenant; null if Hibernate has no tenants. */
    @Nullable
    BooleanSupplier watchTenant() {
        Object resolver = Getters.call(entityManager, "getSessionFactory", "getCurrentTenantIdentifierResolver");
        if (resolver == null) {
            return null;
        }
        Method current = ClassUtils.getMethod(
                ClassUtils.resolveClassName(RESOLVER, entityManager.getClass().getClassLoader()),
                "resolveCurrentTenantIdentifier");
        Object first = ReflectionUtils.invokeMethod(current, resolver);
        return () -> !Objects.equals(first, ReflectionUtils.invokeMethod(current, resolver));
    }

    /**
     * Runs a check before each use of the entity manager. Checking its statements would be too late: it sends them at
     * the commit, when the method has left its tenant.
     */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    void checkEachUse(Runnable check) {
        Class<?> type = entityManager.getClass();
        ReflectionUtils.setField(
                field,
                holder,
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        ClassUtils.getAllInterfacesForClass(type),
                        (proxy, method, arguments) -> ReflectionUtils.isEqualsMethod(method)
                                ? Boolean.valueOf(proxy == arguments[0])
                                : call(method, arguments, check)));
    }

    private @Nullable Object call(Method method, @Nullable Object[] arguments, Runnable check) throws Throwable {
        if (!UNCHECKED.contains(method.getName())) {
            check.run();
        }
        return AopUtils.invokeJoinpointUsingReflection(entityManager, method, arguments);
    }
}
