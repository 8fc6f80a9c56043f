package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import io.barrel.p2p.spring.boot.internal.method.AnnotatedMethod;
import io.barrel.p2p.spring.boot.internal.support.Getters;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.TransactionManagementConfigurer;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** The transaction in which a method with {@code exactlyOnce} runs, and which its own {@code @Transactional} joins. */
record RunTransaction(PlatformTransactionManager manager, TransactionDefinition definition) {

    /**
     * Chooses the manager, and takes over the isolation level and timeout that the method declares.
     *
     * @throws InvalidMethodException if the method would not run in a transaction on that data source
     */
    static RunTransaction of(AnnotatedMethod method, DataSource dataSource) {
        AnnotationTransactionAttributeSource source = new AnnotationTransactionAttributeSource(false);
        source.setEmbeddedValueResolver(new EmbeddedValueResolver(method.beanFactory()));
        TransactionAttribute declared = source.getTransactionAttribute(method.method(), method.targetClass());
        DefaultTransactionDefinition definition =
                new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        definition.setName(ClassUtils.getQualifiedMethodName(method.method(), method.targetClass()));
        if (declared == null) {
            return new RunTransaction(managerOf(dataSource, method), definition);
        }
        requireJoining(method, declared);
        definition.setIsolationLevel(declared.getIsolationLevel());
        definition.setTimeout(declared.getTimeout());
        if (declaredManager(method, declared) instanceof PlatformTransactionManager manager
                && manages(manager, dataSource)) {
            return new RunTransaction(manager, definition);
        }
        throw method.invalid(
                "has exactlyOnce, but its @Transactional does not use the transaction manager of the DataSource with the cluster's tables",
                "Name that manager in @Transactional, or make it @Primary.");
    }

    /** Whether the manager is one for plain JDBC. */
    boolean isJdbc() {
        return targetOf(manager) instanceof DataSourceTransactionManager;
    }

    /** The factory under which a manager of spring-orm binds its entity manager to the thread; null for others. */
    @Nullable
    Object entityManagerFactory() {
        Object factory = Getters.call(targetOf(manager), "getEntityManagerFactory");
        return factory == null ? Getters.call(targetOf(manager), "getSessionFactory") : factory;
    }

    private static Object targetOf(Object manager) {
        return Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(manager), manager);
    }

    private static void requireJoining(AnnotatedMethod method, TransactionAttribute declared) {
        String conflict = switch (declared.getPropagationBehavior()) {
            case TransactionDefinition.PROPAGATION_REQUIRES_NEW -> "the propagation REQUIRES_NEW";
            case TransactionDefinition.PROPAGATION_NOT_SUPPORTED -> "the propagation NOT_SUPPORTED";
            case TransactionDefinition.PROPAGATION_NEVER -> "the propagation NEVER";
            default -> declared.isReadOnly() ? "readOnly" : null;
        };
        if (conflict != null) {
            throw method.invalid(
                    "has exactlyOnce, but is @Transactional with " + conflict
                            + ", so it cannot join the transaction that records its occurrence",
                    "Put a plain @Transactional on the method, or remove exactlyOnce.");
        }
    }

    /** The manager that Spring's interceptor chooses: by the annotation, by the class's qualifier, or the default. */
    private static @Nullable TransactionManager declaredManager(AnnotatedMethod method, TransactionAttribute declared) {
        String named = declared.getQualifier();
        if (StringUtils.hasText(named)) {
            return qualified(method.beanFactory(), named);
        }
        String ofClass = BeanFactoryAnnotationUtils.getQualifierValue(method.targetClass());
        TransactionManager manager = StringUtils.hasText(ofClass) ? qualified(method.beanFactory(), ofClass) : null;
        return manager != null ? manager : defaultManager(method.beanFactory());
    }

    private static @Nullable TransactionManager qualified(BeanFactory beans, String qualifier) {
        try {
            return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, TransactionManager.class, qualifier);
        } catch (NoSuchBeanDefinitionException e) {
            return null;
        }
    }

    private static @Nullable TransactionManager defaultManager(BeanFactory beans) {
        TransactionManagementConfigurer configurer =
                beans.getBeanProvider(TransactionManagementConfigurer.class).getIfUnique();
        return configurer != null
                ? configurer.annotationDrivenTransactionManager()
                : beans.getBeanProvider(TransactionManager.class).getIfUnique();
    }

    /** The qualified manager, or the default one if it is of the data source; otherwise the only one that is. */
    private static PlatformTransactionManager managerOf(DataSource dataSource, AnnotatedMethod method) {
        PlatformTransactionManager chosen =
                method.beanFactory().getBean(Database.class).transactionManager();
        if (chosen != null) {
            if (!manages(chosen, dataSource)) {
                throw method.invalid(
                        "has exactlyOnce, but the @P2pTransactionManager does not manage the DataSource with the cluster's tables",
                        "Mark its DataSource @P2pDataSource, or qualify another manager.");
            }
            return chosen;
        }
        if (defaultManager(method.beanFactory()) instanceof PlatformTransactionManager manager
                && manages(manager, dataSource)) {
            return manager;
        }
        List<PlatformTransactionManager> managers =
                method.beanFactory().getBeanProvider(PlatformTransactionManager.class).stream()
                        .filter(manager -> manages(manager, dataSource))
                        .toList();
        if (managers.size() != 1) {
            throw method.invalid(
                    "has exactlyOnce, which needs one transaction manager for the DataSource with the cluster's tables, and there are "
                            + managers.size(),
                    managers.isEmpty()
                            ? "Define a JdbcTransactionManager or a JpaTransactionManager for it."
                            : "Name one in @Transactional, or mark one @P2pTransactionManager or @Primary.");
        }
        return managers.get(0);
    }

    private static boolean manages(PlatformTransactionManager manager, DataSource dataSource) {
        DataSource managed = dataSourceOf(targetOf(manager));
        return managed != null
                && TransactionSynchronizationUtils.unwrapResourceIfNecessary(managed)
                        .equals(TransactionSynchronizationUtils.unwrapResourceIfNecessary(dataSource));
    }

    /** The managers for JPA and Hibernate have the same getter, and no interface that declares it. */
    private static @Nullable DataSource dataSourceOf(Object manager) {
        if (manager instanceof DataSourceTransactionManager jdbc) {
            return jdbc.getDataSource();
        }
        return Getters.call(manager, "getDataSource") instanceof DataSource managed ? managed : null;
    }
}
