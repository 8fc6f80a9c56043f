package io.barrel.p2p.spring.boot.internal.method;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pJdbcAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pListenerAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pServiceAutoConfiguration;
import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.leader.P2pLeaderOnlyAutoConfiguration;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pOneWay;
import io.barrel.p2p.spring.boot.service.P2pService;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.interceptor.SimpleTraceInterceptor;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Annotations that cannot work stop the start, and correct programs that resemble them do not. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class StartChecksTests {

    private static final AtomicInteger calls = new AtomicInteger();

    @TempDir
    private Path data;

    @BeforeEach
    void reset() {
        calls.set(0);
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(FinalTransactional.class, "FinalTransactional.on of", "is final", "its transaction"),
                arguments(StaticTransactional.class, "StaticTransactional.on of", "is static", "its transaction"),
                arguments(TransactionalClass.class, "TransactionalClass.run of", "is final", "its transaction"),
                arguments(FinalSecured.class, "FinalSecured.on of", "is final", "its security check"),
                arguments(StaticSecured.class, "StaticSecured.on of", "is static", "its security check"),
                arguments(SecuredService.class, "count of", "neither final nor static", "its security check"),
                arguments(PartlyPermitted.class, "PartlyPermitted.on of", "is final", "its security check"),
                arguments(Seeding.class, "Seeding.seed of", "@PostConstruct", "ApplicationReadyEvent"),
                arguments(LazySeeding.class, "Seeding.seed of", "@PostConstruct", "ApplicationReadyEvent"),
                arguments(Initializing.class, "afterPropertiesSet of", "init method", "ApplicationReadyEvent"),
                arguments(InitMethod.class, "Chores.sweep of", "init method", "ApplicationReadyEvent"),
                arguments(Destroying.class, "Destroying.sweep of", "@PreDestroy", "Candidacy"),
                arguments(WildListener.class, "WildListener.on of", "'orders.*'", "one method for each topic"),
                arguments(WildReminder.class, "WildReminder.on of", "'orders.#'", "one method for each topic"),
                arguments(WildHandler.class, "WildHandler.on of", "'orders/+'", "one method for each address"),
                arguments(PlainShelf.class, "not offered", "not inherited from Shelf", "to the bean's class"),
                arguments(OneWayWithResult.class, "@P2pOneWay method later", "no reply", "Return void"),
                arguments(OneWayOnTheClass.class, "@P2pOneWay on its method ring", "no client", "method of Bell"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void annotationThatCannotWorkStopsTheStart(Class<?> bean, String method, String cause, String more) {
        application(bean).run(context -> {
            assertThat(context).hasFailed();
            assertThat(NestedExceptionUtils.getMostSpecificCause(requireNonNull(context.getStartupFailure())))
                    .isInstanceOf(InvalidMethodException.class)
                    .hasMessageContainingAll(method, cause, more);
        });
        assertThat(calls).hasValue(0);
    }

    @Test
    void serviceInTheParentOfTheNodesContextStopsTheStart() {
        new ApplicationContextRunner()
                .withBean("stock", FinalBehindInterface.class)
                .run(parent -> application(Chores.class)
                        .withParent(parent)
                        .run(context -> assertThat(context)
                                .getFailure()
                                .hasMessageContainingAll("'stock' cannot be called", "Move the bean")));
    }

    @ParameterizedTest
    @ValueSource(classes = {LazySecured.class, LazyPrivate.class, PrototypeSecured.class, ScopedSecured.class})
    void beanThatIsCreatedLaterIsCheckedAtEachCallAndNeverRuns(Class<?> bean, CapturedOutput output) {
        application(bean).run(context -> {
            assertThatThrownBy(() -> request(context)).hasCauseInstanceOf(RemoteErrorException.class);
            assertThatThrownBy(() -> request(context)).hasCauseInstanceOf(RemoteErrorException.class);
        });

        assertThat(calls).hasValue(0);
        assertThat(output).contains("would run without its security check. Make it public");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Logged.class,
                LazyLogged.class,
                FinalBesideTransactional.class,
                StaticBesideTransactional.class,
                PackagePrivateTransactional.class,
                WithoutTransaction.class,
                Permitted.class,
                PermittedByExpression.class
            })
    void handlerThatMissesNothingEssentialIsCalled(Class<?> bean) {
        application(bean).run(StartChecksTests::request);

        assertThat(calls).hasValue(1);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                FinalExactlyOnce.class,
                RetriedWithoutExactlyOnce.class,
                RetryTurnedOff.class,
                Unscheduled.class,
                InitBesideLeaderOnly.class,
                OddTopics.class,
                MockedShelf.class,
                StubbedShelf.class,
                CachingShelf.class,
                FallbackShelf.class
            })
    void correctProgramStarts(Class<?> bean) {
        application(bean).run(context -> assertThat(context).hasNotFailed());
    }

    /** Classes of {@code io.barrel} have {@code @EnableScheduling}, as one of a profile that is not active would. */
    @ParameterizedTest
    @CsvSource({"com.acme.shop, false, false", "com.acme.shop, true, true", "io.barrel.shop, false, true"})
    void scheduledLeaderOnlyMethodStopsOnlyAnApplicationThatNeverEnablesScheduling(
            String packageName, boolean isTest, boolean starts) {
        application(Unscheduled.class)
                .withClassLoader(new FilteredClassLoader(isTest ? "nothing." : "org.springframework.test."))
                .withInitializer(context -> AutoConfigurationPackages.register(
                        (BeanDefinitionRegistry) context.getBeanFactory(), packageName))
                .run(context -> {
                    if (starts) {
                        assertThat(context).hasNotFailed();
                    } else {
                        assertThat(context).getFailure().hasMessageContainingAll("Unscheduled.", "would never run");
                    }
                });
    }

    @Test
    void proxyOfInterfacesInterceptsAFinalMethod() {
        application(FinalBehindInterface.class)
                .withPropertyValues("spring.aop.proxy-target-class=false")
                .run(context -> assertThat(context.getBean(P2pClients.class)
                                .client(Stock.class, "stock")
                                .count())
                        .isEqualTo(3));
    }

    private static void request(ApplicationContext context) {
        BarrelP2p node = context.getBean(BarrelP2p.class);
        node.messaging()
                .request(node.node().orElseThrow().self().node(), "t", ByteBuffer.allocate(0), AWAIT_TIMEOUT)
                .toCompletableFuture()
                .join();
    }

    private ApplicationContextRunner application(Class<?> bean) {
        DataSource dataSource = new DriverManagerDataSource(TestDatabase.H2.newDatabase());
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class,
                        JacksonAutoConfiguration.class,
                        P2pAutoConfiguration.class,
                        P2pCapabilitiesAutoConfiguration.class,
                        P2pJdbcAutoConfiguration.class,
                        P2pLeaderOnlyAutoConfiguration.class,
                        P2pListenerAutoConfiguration.class,
                        P2pServiceAutoConfiguration.class))
                .withPropertyValues(
                        "barrel.p2p.jdbc.enabled=" + ExactlyOnce.class.isAssignableFrom(bean),
                        "barrel.p2p.bind-address=127.0.0.1",
                        "barrel.p2p.data-dir=" + data)
                .withBean(DataSource.class, () -> dataSource)
                .withBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(dataSource))
                .withUserConfiguration(Aspects.class, bean);
    }

    @EnableResilientMethods
    @EnableTransactionManagement
    static class Aspects {

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor preAuthorize() {
            return AuthorizationManagerBeforeMethodInterceptor.preAuthorize();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor jsr250() {
            return AuthorizationManagerBeforeMethodInterceptor.jsr250();
        }

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor logging() {
            NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(new SimpleTraceInterceptor());
            advisor.setMappedName("logged");
            return advisor;
        }
    }

    // Mistakes

    static class FinalTransactional {
        @Transactional
        @ReminderListener("t")
        public final void on() {}
    }

    static class StaticTransactional {
        @Transactional
        @P2pListener("t")
        public static void on() {}
    }

    @Transactional
    static class TransactionalClass {
        @P2pScheduled(name = "j", fixedRate = "1h")
        public final void run() {}
    }

    static class FinalSecured {
        @PreAuthorize("denyAll()")
        @P2pHandler("t")
        public final void on() {
            calls.incrementAndGet();
        }
    }

    static class StaticSecured {
        @RolesAllowed("ADMIN")
        @P2pHandler("t")
        public static void on() {}
    }

    interface Stock {
        int count();
    }

    @PreAuthorize("denyAll()")
    @P2pService("stock")
    static class SecuredService implements Stock {
        @Override
        public final int count() {
            return 3;
        }
    }

    @PreAuthorize("denyAll()")
    static class PartlyPermitted {
        @PermitAll
        @P2pHandler("t")
        public final void on() {}
    }

    @Lazy
    static class LazySecured extends FinalSecured {}

    @Scope("prototype")
    static class PrototypeSecured extends FinalSecured {}

    @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class ScopedSecured extends FinalSecured {}

    @Lazy
    static class LazyPrivate {
        @SuppressWarnings("UnusedMethod")
        @PreAuthorize("denyAll()")
        @P2pHandler("t")
        private void on() {
            calls.incrementAndGet();
        }
    }

    static class Seeding {
        @PostConstruct
        @LeaderOnly("e")
        void seed() {
            calls.incrementAndGet();
        }
    }

    @Lazy
    static class LazySeeding extends Seeding {}

    static class Initializing implements InitializingBean {
        @Override
        @LeaderOnly("e")
        public void afterPropertiesSet() {
            calls.incrementAndGet();
        }
    }

    static class Chores {
        @LeaderOnly("e")
        void sweep() {
            calls.incrementAndGet();
        }
    }

    static class InitMethod {
        @Bean(initMethod = "sweep")
        Chores chores() {
            return new Chores();
        }
    }

    static class Destroying {
        @PreDestroy
        @LeaderOnly("e")
        void sweep() {
            calls.incrementAndGet();
        }
    }

    static class WildListener {
        @P2pListener("orders.*")
        void on() {}
    }

    static class WildReminder {
        @ReminderListener("${topic:orders.#}")
        void on() {}
    }

    static class WildHandler {
        @P2pHandler("orders/+")
        void on() {}
    }

    @P2pService("shelf")
    interface Shelf {
        int count();
    }

    static class PlainShelf implements Shelf {
        @Override
        public int count() {
            return 3;
        }
    }

    @P2pService("bell")
    static class OneWayWithResult {
        @P2pOneWay
        public CompletableFuture<String> later() {
            return new CompletableFuture<>();
        }
    }

    interface Bell {
        void ring();
    }

    @P2pService("bell")
    static class OneWayOnTheClass implements Bell {
        @Override
        @P2pOneWay
        public void ring() {}
    }

    // Correct programs

    static class Logged {
        @P2pHandler("t")
        public final void logged() {
            calls.incrementAndGet();
        }
    }

    @Lazy
    static class LazyLogged extends Logged {}

    static class Storing {
        @Transactional
        public void store() {}
    }

    static class FinalBesideTransactional extends Storing {
        @P2pHandler("t")
        public final void on() {
            calls.incrementAndGet();
        }
    }

    static class StaticBesideTransactional extends Storing {
        @P2pHandler("t")
        public static void on() {
            calls.incrementAndGet();
        }
    }

    static class PackagePrivateTransactional {
        @Transactional
        @P2pHandler("t")
        void on() {
            calls.incrementAndGet();
        }
    }

    @Transactional
    static class WithoutTransaction {
        @Transactional(propagation = Propagation.NOT_SUPPORTED)
        @P2pHandler("t")
        public final void on() {
            calls.incrementAndGet();
        }
    }

    @RolesAllowed("ADMIN")
    static class Permitted {
        @PermitAll
        @P2pHandler("t")
        public final void on() {
            calls.incrementAndGet();
        }
    }

    @PreAuthorize("denyAll()")
    static class PermittedByExpression {
        @PreAuthorize("permitAll()")
        @P2pHandler("t")
        public final void on() {
            calls.incrementAndGet();
        }
    }

    @P2pService("stock")
    static class FinalBehindInterface implements Stock {
        @Override
        @Transactional
        public final int count() {
            return 3;
        }
    }

    /** Marks the programs that need the cluster's tables. */
    abstract static class ExactlyOnce {}

    static class FinalExactlyOnce extends ExactlyOnce {
        @Transactional
        @ReminderListener(topic = "t", exactlyOnce = true)
        public final void on() {}
    }

    static class RetriedWithoutExactlyOnce {
        @Retryable
        @ReminderListener("t")
        void on() {}
    }

    @Retryable
    static class RetryTurnedOff extends ExactlyOnce {
        @Retryable(maxRetries = 0)
        @ReminderListener(topic = "t", exactlyOnce = true)
        void on() {}
    }

    public static class Unscheduled {
        @Scheduled(fixedDelay = 1000)
        @LeaderOnly("e")
        void count() {}
    }

    static class InitBesideLeaderOnly extends Chores {
        @PostConstruct
        void prepare() {}
    }

    static class OddTopics {
        @P2pListener("c++/#general")
        void on() {}

        @ReminderListener("a->b")
        void remind() {}
    }

    static class MockedShelf {
        @Bean
        Shelf shelf() {
            return mock(Shelf.class);
        }
    }

    static class StubbedShelf {
        @Bean
        Shelf shelf() {
            return () -> 3;
        }
    }

    @Lazy
    static class CachingShelf implements Shelf {
        private final Shelf remote;

        CachingShelf(P2pClients clients) {
            remote = clients.client(Shelf.class, "shelf");
        }

        @Override
        public int count() {
            return remote.count();
        }
    }

    @P2pService("shelf")
    static class FallbackShelf extends PlainShelf {
        @Bean
        static PlainShelf fallback() {
            return new PlainShelf();
        }

        @Override
        public int count() {
            return 4;
        }
    }
}
