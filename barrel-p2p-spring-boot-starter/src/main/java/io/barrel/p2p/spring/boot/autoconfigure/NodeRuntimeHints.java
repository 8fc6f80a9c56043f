package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.internal.runtime.QuicRuntime;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.validation.beanvalidation.MethodValidationAdapter;

/**
 * Hints for native images: the resources and classes that are found by name. These are the library's version, the list
 * of auto-configurations, the random number generator, SQLite, what Spring makes of several keys of a cache, and
 * transactions and validation if the application has them.
 */
final class NodeRuntimeHints implements RuntimeHintsRegistrar {

    @Override
    public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
        hints.resources()
                .registerPattern("io/barrel/p2p/internal/runtime/engine/version.properties")
                .registerPattern("META-INF/spring/" + AutoConfiguration.class.getName() + ".imports");
        hints.resources().registerResource(CoreVersionCheck.STARTER_VERSION);

        KnownProperties.configurations().forEach(type -> hints.reflection().registerType(type));
        BindableRuntimeHintsRegistrar.forTypes(KnownProperties.types()).registerHints(hints);
        hints.reflection()
                .registerTypeIfPresent(
                        classLoader, "org.sqlite.jdbc4.JDBC4Connection", MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS)
                .registerTypeIfPresent(classLoader, "org.sqlite.SQLiteJDBCLoader", MemberCategory.INVOKE_PUBLIC_METHODS)
                .registerTypeIfPresent(classLoader, "org.sqlite.util.OSInfo", MemberCategory.INVOKE_PUBLIC_METHODS);
        // The class of the random number generator is looked up, because its package differs between JDKs.
        hints.reflection()
                .registerType(new QuicRuntime().random().getClass(), MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS)
                .registerTypeIfPresent(
                        classLoader, "org.springframework.transaction.support.TransactionSynchronization")
                .registerTypeIfPresent(classLoader, "jakarta.validation.Validator")
                .registerTypeIfPresent(
                        classLoader, "jakarta.validation.ConstraintViolation", MemberCategory.INVOKE_PUBLIC_METHODS)
                .registerTypeIfPresent(
                        classLoader, "jakarta.validation.ValidatorFactory", MemberCategory.INVOKE_PUBLIC_METHODS)
                .registerTypeIfPresent(
                        classLoader,
                        "org.hibernate.validator.HibernateValidatorContext",
                        MemberCategory.INVOKE_PUBLIC_METHODS)
                .registerTypeIfPresent(
                        classLoader,
                        "org.springframework.validation.beanvalidation.SpringValidatorAdapter",
                        MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS)
                .registerType(SimpleKey.class, MemberCategory.ACCESS_DECLARED_FIELDS)
                .registerType(MethodValidationAdapter.class, MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
    }
}
