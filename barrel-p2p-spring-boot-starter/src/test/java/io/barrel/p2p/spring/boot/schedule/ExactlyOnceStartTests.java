package io.barrel.p2p.spring.boot.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.state.task.RunLimit;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pJdbcAutoConfiguration;
import io.barrel.p2p.spring.boot.internal.jdbc.RunAdmission;
import io.barrel.p2p.spring.boot.internal.jdbc.RunRecords;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Mono;

/** The start of an application with exactlyOnce, and what stops it. */
class ExactlyOnceStartTests {

    private final DataSource dataSource = new DriverManagerDataSource(TestDatabase.H2.newDatabase());

    @TempDir
    private Path data;

    static class Plain {
        @ReminderListener(topic = "t", exactlyOnce = true)
        void remind() {}
    }

    @Transactional
    static class Joining {
        @P2pScheduled(name = "j", fixedRate = "1h", exactlyOnce = true)
        void run() {}
    }

    static class Delayed {
        @P2pScheduled(name = "j", fixedDelay = "1h", exactlyOnce = true)
        void run() {}
    }

    static class Reactive {
        @ReminderListener(topic = "t", exactlyOnce = true)
        Mono<Void> remind() {
            return Mono.empty();
        }
    }

    static class RequiresNew extends Plain {
        @Override
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void remind() {}
    }

    static class NotSupported extends Plain {
        @Override
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        void remind() {}
    }

    static class Never extends Plain {
        @Override
        @Transactional(propagation = Propagation.NEVER)
        void remind() {}
    }

    @Transactional(readOnly = true)
    static class ReadOnly {
        @ReminderListener(topic = "t", exactlyOnce = true)
        void remind() {}
    }

    static class OfArchive extends Plain {
        @Override
        @Transactional("archive")
        void remind() {}
    }

    static Stream<Arguments> invalid() {
        return Stream.of(
                Arguments.of(Delayed.class, "has exactlyOnce and a fixedDelay"),
                Arguments.of(Reactive.class, "returns a value"),
                Arguments.of(RequiresNew.class, "REQUIRES_NEW"),
                Arguments.of(NotSupported.class, "NOT_SUPPORTED"),
                Arguments.of(Never.class, "NEVER"),
                Arguments.of(ReadOnly.class, "readOnly"),
                Arguments.of(OfArchive.class, "does not use the transaction manager"));
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void methodThatCannotRunInTheTransactionIsRefused(Class<?> bean, String problem) {
        assertRefused(withArchive(withManager(application(bean), "orders"), false), problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"barrel.p2p.jdbc.enabled", "barrel.p2p.jdbc.exactly-once.enabled"})
    void switchThatIsOffIsNamed(String property) {
        assertRefused(
                withManager(application(Plain.class), "orders").withPropertyValues(property + "=false"),
                property + " is false");
    }

    @Test
    void dataSourceNeedsExactlyOneManager() {
        assertRefused(withArchive(application(Plain.class), false), "there are 0");
        assertRefused(withManager(withManager(application(Plain.class), "one"), "two"), "there are 2");
    }

    @Test
    void primaryManagerOfAnotherDataSourceMattersOnlyToTransactionalMethods() {
        assertRefused(
                withArchive(withManager(application(Joining.class), "orders"), true),
                "does not use the transaction manager");
        withArchive(withManager(application(Plain.class), "orders"), true)
                .run(context -> assertThat(context).hasNotFailed());
    }

    static class Retried extends Plain {
        @Override
        @Retryable
        void remind() {}
    }

    @Retryable
    static class RetriedByClass extends Plain {}

    static class RetriedBySpringRetry extends Plain {
        @Override
        @org.springframework.retry.annotation.Retryable
        void remind() {}
    }

    @Retention(RetentionPolicy.RUNTIME)
    @org.springframework.retry.annotation.Retryable
    @interface Persistent {}

    interface Reminding {
        @Persistent
        void remind();
    }

    @Lazy
    static class RetriedJob implements Reminding {
        @Override
        @P2pScheduled(name = "j", fixedRate = "1h", exactlyOnce = true)
        public void remind() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {Retried.class, RetriedByClass.class, RetriedBySpringRetry.class, RetriedJob.class})
    void retryableIsRefused(Class<?> bean) {
        assertRefused(
                withManager(application(bean), "orders"), ".remind of bean 'work' has exactlyOnce and @Retryable");
    }

    static class RetriedElsewhere extends Plain {
        @Retryable
        @ReminderListener("u")
        void other() {}
    }

    @Test
    void retryableOnAnotherMethodIsAccepted() {
        withManager(application(RetriedElsewhere.class), "orders")
                .run(context -> assertThat(context).hasNotFailed());
    }

    static class Several {
        @ReminderListener(topic = "t", exactlyOnce = true)
        @P2pScheduled(name = "j", fixedRate = "1h", exactlyOnce = true)
        void one() {}

        @ReminderListener(topic = "u", exactlyOnce = true)
        @P2pScheduled(name = "k", fixedRate = "1h", exactlyOnce = true)
        void other() {}
    }

    @Test
    void nodeIsGivenOneLimitForAllMethods() {
        List<RunLimit> limits = new ArrayList<>();
        withManager(application(Several.class), "orders")
                .withInitializer(context -> ((GenericApplicationContext) context)
                        .registerBean(
                                RunAdmission.class,
                                () -> new RunAdmission(context.getBean(RunRecords.class), 3, limits::add),
                                definition -> definition.setPrimary(true)))
                .run(context ->
                        assertThat(limits).containsExactly(new RunLimit(Set.of("j", "k"), Set.of("t", "u"), 3)));
    }

    private ApplicationContextRunner application(Class<?> bean) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        P2pAutoConfiguration.class,
                        P2pCapabilitiesAutoConfiguration.class,
                        P2pJdbcAutoConfiguration.class))
                .withPropertyValues(
                        "barrel.p2p.jdbc.enabled=true",
                        "barrel.p2p.bind-address=127.0.0.1",
                        "barrel.p2p.data-dir=" + data)
                .withBean(DataSource.class, () -> dataSource)
                .withBean("work", bean);
    }

    private ApplicationContextRunner withManager(ApplicationContextRunner application, String name) {
        return application.withBean(name, JdbcTransactionManager.class, () -> new JdbcTransactionManager(dataSource));
    }

    private static ApplicationContextRunner withArchive(ApplicationContextRunner application, boolean primary) {
        return application.withBean(
                "archive",
                JdbcTransactionManager.class,
                () -> new JdbcTransactionManager(new DriverManagerDataSource(TestDatabase.H2.newDatabase())),
                definition -> definition.setPrimary(primary));
    }

    private static void assertRefused(ApplicationContextRunner application, String problem) {
        application.run(context -> assertThat(context)
                .getFailure()
                .isInstanceOf(InvalidMethodException.class)
                .hasMessageContaining(problem));
    }
}
