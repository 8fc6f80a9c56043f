package io.barrel.p2p.spring.boot.leader;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.Advisor;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.core.task.TaskExecutor;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.retry.annotation.ThreeTries;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.SimpleTransactionStatus;

/** Calls that wait for their next try or their turn, after they have passed the first check. */
@ExtendWith(OutputCaptureExtension.class)
class LeaderOnlyRecheckTests {

    private static final String ELECTION = "payouts";
    private static final String NOT_RETRIED = "has failed, and is not retried";
    private static final int ORDER_OF_TRANSACTIONS = 0;

    private final MockNode mock = new MockNode();
    private final FakeElections elections = new FakeElections();
    private final PlatformTransactionManager transactions = mock();
    private final AtomicInteger tries = new AtomicInteger();
    private final RuntimeException failure = new IllegalStateException("the bank is down");

    private final ApplicationContextRunner node = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class,
                    P2pCapabilitiesAutoConfiguration.class,
                    P2pLeaderOnlyAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node)
            .withBean(LeaderElection.class, () -> elections)
            .withBean(CacheManager.class, ConcurrentMapCacheManager::new)
            .withBean(PlatformTransactionManager.class, () -> transactions);
    private final ApplicationContextRunner runner = node.withUserConfiguration(Enabled.class);

    LeaderOnlyRecheckTests() {
        given(transactions.getTransaction(any())).willAnswer(call -> new SimpleTransactionStatus());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Retried.class,
                RetriedForAnything.class,
                RetriedByClass.class,
                RetriedByInterface.class,
                RetriedByMetaAnnotation.class,
                RetriedBySpringRetry.class,
                RetriedTwiceAndLimited.class
            })
    void formerLeaderDoesNotRetryAndLogsTheFailure(Class<? extends Payouts> bean, CapturedOutput output) {
        withSpringRetry(ORDER_OF_TRANSACTIONS - 1).withBean(bean).run(context -> {
            elections.lead(ELECTION);

            assertThat(context.getBean(Payouts.class).pay(this::loseAndFail)).isEmpty();

            assertThat(tries).hasValue(1);
            assertThat(output).containsOnlyOnce(NOT_RETRIED).contains(failure.getMessage());
        });
    }

    @Test
    void proxyOfInterfacesChecksAgain() {
        runner.withPropertyValues("spring.aop.proxy-target-class=false")
                .withBean(Retried.class)
                .run(context -> {
                    elections.lead(ELECTION);
                    Payouts payouts = context.getBean(Payouts.class);

                    assertThat(payouts).matches(AopUtils::isJdkDynamicProxy);
                    assertThat(payouts.pay(this::loseAndFail)).isEmpty();
                    assertThat(tries).hasValue(1);
                });
    }

    @ParameterizedTest
    @ValueSource(classes = {Enabled.class, RetryBeforeTheCheck.class})
    void laterLeadershipDoesNotContinueTheCall(Class<?> configuration, CapturedOutput output) {
        node.withUserConfiguration(configuration).withBean(Retried.class).run(context -> {
            elections.lead(ELECTION);

            Optional<String> paid = context.getBean(Payouts.class).pay(() -> {
                elections.lose(ELECTION);
                elections.lead(ELECTION);
                return fail();
            });

            assertThat(paid).isEmpty();
            assertThat(tries).hasValue(1);
            assertThat(output).containsOnlyOnce(NOT_RETRIED);
        });
    }

    @Test
    void asyncCallCompletesEmpty() {
        runner.withBean(Others.class).run(context -> {
            elections.lead(ELECTION);

            assertThat(context.getBean(Others.class).later(this::loseAndFail))
                    .succeedsWithin(AWAIT_TIMEOUT)
                    .isNull();
            assertThat(tries).hasValue(1);
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {Enabled.class, AsyncBehindTheCheck.class})
    void asyncCallRunsOnlyWhileTheNodeStillLeads(Class<?> configuration) {
        Queue<Runnable> queued = new ArrayDeque<>();
        node.withUserConfiguration(configuration)
                .withBean("taskExecutor", TaskExecutor.class, () -> queued::add)
                .withBean(Exports.class)
                .run(context -> {
                    Leadership leadership = elections.lead(ELECTION);
                    Exports exports = context.getBean(Exports.class);
                    CompletableFuture<Leadership> first = exports.write();
                    CompletableFuture<Leadership> second = exports.write();

                    queued.remove().run();
                    elections.lose(ELECTION);
                    queued.remove().run();

                    assertThat(first).isCompletedWithValue(leadership);
                    assertThat(second).isCompletedWithValue(null);
                });
    }

    @ParameterizedTest
    @ValueSource(ints = {ORDER_OF_TRANSACTIONS - 1, ORDER_OF_TRANSACTIONS + 1})
    void skippedCallOfSpringRetryIsNeitherCommittedNorCached(int order) {
        assertNothingIsKept(withSpringRetry(order).withBean(StoredBySpringRetry.class));
    }

    @Test
    void skippedCallIsNeitherCommittedNorCached() {
        assertNothingIsKept(runner.withBean(Stored.class));
    }

    private void assertNothingIsKept(ApplicationContextRunner application) {
        application.run(context -> {
            elections.lead(ELECTION);
            Payouts payouts = context.getBean(Payouts.class);

            assertThat(payouts.pay(this::loseAndFail)).isEmpty();

            verify(transactions).getTransaction(any());
            verify(transactions).rollback(any());
            verify(transactions, never()).commit(any());
            elections.lead(ELECTION);
            assertThat(payouts.pay(() -> "paid")).contains("paid");
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {Limited.class, LimitedByClass.class, LimitedAndInterrupted.class})
    void callThatWaitsForItsTurnIsSkippedQuietly(Class<? extends Payouts> bean, CapturedOutput output) {
        runner.withBean(bean).run(context -> {
            elections.lead(ELECTION);
            Payouts payouts = context.getBean(Payouts.class);
            CompletableFuture<String> first = new CompletableFuture<>();
            CompletableFuture<Optional<String>> running =
                    callUntilItWaits("CompletableFuture.join", () -> payouts.pay(first::join));
            CompletableFuture<Optional<String>> waiting =
                    callUntilItWaits("ConditionObject.await", () -> payouts.pay(() -> "second"));

            elections.lose(ELECTION);
            if (bean == LimitedAndInterrupted.class) {
                assertThat(waiting).succeedsWithin(AWAIT_TIMEOUT);
            }
            first.complete("first");

            assertThat(running).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(Optional.of("first"));
            assertThat(waiting).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(Optional.empty());
            assertThat(output).doesNotContain(NOT_RETRIED);
        });
    }

    @Test
    void interruptEndsTheBackoffAndSkipsTheCall(CapturedOutput output) {
        runner.withBean(Others.class).run(context -> {
            elections.lead(ELECTION);
            CompletableFuture<Boolean> interrupted = callUntilItWaits("Thread.sleep", () -> {
                context.getBean(Others.class).tomorrow(this::fail);
                return Thread.currentThread().isInterrupted();
            });

            elections.lose(ELECTION);

            assertThat(interrupted).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(false);
            assertThat(tries).hasValue(1);
            assertThat(output).containsOnlyOnce(NOT_RETRIED).contains(failure.getMessage());
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {Limited.class, LimitedAndInterrupted.class, RetriedForOtherFailures.class})
    void failureThatIsNotToBeRetriedReachesTheCaller(Class<? extends Payouts> bean, CapturedOutput output) {
        runner.withBean(bean).run(context -> {
            elections.lead(ELECTION);

            assertThatThrownBy(() -> context.getBean(Payouts.class).pay(this::loseAndFail))
                    .isSameAs(failure);
            assertThat(output).doesNotContain(NOT_RETRIED);
        });
    }

    @Test
    void leaderRetriesUntilTheTriesAreUsedUp(CapturedOutput output) {
        runner.withBean(Retried.class).run(context -> {
            elections.lead(ELECTION);
            Payouts payouts = context.getBean(Payouts.class);

            assertThat(payouts.pay(() -> tries.get() < 2 ? fail() : "paid")).contains("paid");
            assertThatThrownBy(() -> payouts.pay(this::fail)).isSameAs(failure);

            assertThat(tries).hasValue(2 + 4);
            assertThat(output).doesNotContain(NOT_RETRIED);
        });
    }

    @Test
    void otherMethodsOfTheBeanAreUnchanged() {
        runner.withBean(Others.class).run(context -> {
            Leadership leadership = elections.lead(ELECTION);
            Others others = context.getBean(Others.class);

            others.once();
            verify(leadership, times(1)).isHeld();

            elections.lose(ELECTION);
            assertThatThrownBy(() -> others.anywhere(this::fail)).isSameAs(failure);
            assertThat(tries).hasValue(4);
        });
    }

    private ApplicationContextRunner withSpringRetry(int order) {
        return runner.withBean(
                Advisor.class,
                () -> ThreeTries.advisor(order),
                definition -> definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
    }

    private String fail() {
        tries.incrementAndGet();
        throw failure;
    }

    private String loseAndFail() {
        if (elections.isLeader(ELECTION)) {
            elections.lose(ELECTION);
        }
        return fail();
    }

    /** Makes a call on a new thread, and returns when that thread is in a method. */
    private static <T> CompletableFuture<T> callUntilItWaits(String method, Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> {
            Thread thread = new Thread(task);
            thread.setDaemon(true);
            thread.start();
            await().atMost(AWAIT_TIMEOUT)
                    .until(() -> Stream.of(thread.getStackTrace())
                            .anyMatch(frame -> frame.toString().contains(method)));
        });
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    @EnableCaching(order = ORDER_OF_TRANSACTIONS)
    @EnableResilientMethods
    @EnableTransactionManagement(order = ORDER_OF_TRANSACTIONS)
    static class Enabled {}

    @Configuration(proxyBeanMethods = false)
    @EnableResilientMethods(order = Ordered.LOWEST_PRECEDENCE)
    static class RetryBeforeTheCheck {}

    @Configuration(proxyBeanMethods = false)
    @EnableAsync(order = 0)
    static class AsyncBehindTheCheck {}

    static class Exports {

        @Async
        @LeaderOnly(value = ELECTION, maxWait = "0s")
        CompletableFuture<Leadership> write() {
            return CompletableFuture.completedFuture(CurrentLeadership.get());
        }
    }

    interface Payouts {
        Optional<String> pay(Supplier<String> bank);
    }

    static class Plain implements Payouts {
        @Override
        @LeaderOnly(ELECTION)
        public Optional<String> pay(Supplier<String> bank) {
            return Optional.of(bank.get());
        }
    }

    static class Retried extends Plain {
        @Override
        @Retryable(delay = 0)
        public Optional<String> pay(Supplier<String> bank) {
            return super.pay(bank);
        }
    }

    @Retryable(includes = Throwable.class, maxRetries = 1000, delay = 0)
    static class RetriedForAnything extends Plain {}

    @Retryable(excludes = IllegalStateException.class)
    static class RetriedForOtherFailures extends Plain {}

    @Retryable(delay = 0)
    static class RetriedByClass extends Plain {}

    interface RetriedPayouts extends Payouts {
        @Override
        @Retryable(delay = 0)
        Optional<String> pay(Supplier<String> bank);
    }

    static class RetriedByInterface implements RetriedPayouts {
        @Override
        @LeaderOnly(ELECTION)
        public Optional<String> pay(Supplier<String> bank) {
            return Optional.of(bank.get());
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @Retryable(delay = 0)
    @interface Persistent {}

    @Persistent
    static class RetriedByMetaAnnotation extends Plain {}

    static class RetriedBySpringRetry extends Plain {
        @Override
        @org.springframework.retry.annotation.Retryable
        public Optional<String> pay(Supplier<String> bank) {
            return super.pay(bank);
        }
    }

    @ConcurrencyLimit(1)
    @Retryable(delay = 0)
    static class RetriedTwiceAndLimited extends RetriedBySpringRetry {}

    static class Stored extends Retried {
        @Override
        @Cacheable(cacheNames = "paid", key = "'all'")
        @Transactional
        public Optional<String> pay(Supplier<String> bank) {
            return super.pay(bank);
        }
    }

    static class StoredBySpringRetry extends RetriedBySpringRetry {
        @Override
        @Cacheable(cacheNames = "paid", key = "'all'")
        @Transactional
        public Optional<String> pay(Supplier<String> bank) {
            return super.pay(bank);
        }
    }

    static class Limited extends Plain {
        @Override
        @ConcurrencyLimit(1)
        public Optional<String> pay(Supplier<String> bank) {
            return super.pay(bank);
        }
    }

    @ConcurrencyLimit(1)
    static class LimitedByClass extends Plain {}

    static class LimitedAndInterrupted extends Limited {
        @Override
        @LeaderOnly(value = ELECTION, interrupt = true)
        public Optional<String> pay(Supplier<String> bank) {
            return super.pay(bank);
        }
    }

    static class Others {

        @Async
        @LeaderOnly(ELECTION)
        @Retryable(delay = 0)
        CompletableFuture<String> later(Supplier<String> bank) {
            return CompletableFuture.completedFuture(bank.get());
        }

        @LeaderOnly(value = ELECTION, interrupt = true)
        @Retryable(delayString = "1d")
        void tomorrow(Runnable bank) {
            bank.run();
        }

        @LeaderOnly(ELECTION)
        void once() {}

        @Retryable(delay = 0)
        void anywhere(Runnable bank) {
            bank.run();
        }
    }
}
