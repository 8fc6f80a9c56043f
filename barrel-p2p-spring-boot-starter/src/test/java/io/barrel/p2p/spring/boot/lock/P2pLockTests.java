package io.barrel.p2p.spring.boot.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.lock.DistributedLock;
import io.barrel.p2p.lock.LockLostException;
import io.barrel.p2p.lock.LockNotAcquiredException;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.internal.support.ThreadTransaction;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Annotated methods on the first of two nodes in virtual time. The second one shows whether a lock is held. */
class P2pLockTests {

    @AutoClose
    private final InMemoryCluster cluster = TestCluster.inMemory(2);

    private final DataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final JdbcTemplate jdbc = new JdbcTemplate(database);
    private final JdbcTransactionManager transactions = new JdbcTransactionManager(database);
    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withBean(BarrelP2p.class, () -> cluster.node(0).p2p(), bean -> bean.setDestroyMethodName(""))
            .withBean(P2pProperties.class, () -> mock(P2pProperties.class))
            .withBean(BeanPostProcessor.class, ThreadTransaction::postProcessor)
            .withBean(JdbcTransactionManager.class, () -> transactions)
            .withUserConfiguration(WithTransactions.class)
            .withConfiguration(AutoConfigurations.of(P2pLockAutoConfiguration.class));

    @EnableTransactionManagement
    static class WithTransactions {}

    static class Invoices {

        @P2pLock(key = "'invoice:' + #id", waitFor = "${wait:1s}")
        @Transactional
        void change(long id, Runnable work) {
            work.run();
        }

        @P2pLock(key = "'invoice:' + #p0")
        CompletableFuture<String> send(long id, CompletableFuture<String> sent) {
            return sent;
        }

        @P2pLock(key = "#key")
        Fence fenceOf(@Nullable Object key) {
            return P2pLocks.current().fence();
        }
    }

    private void run(Consumer<Invoices> test) {
        jdbc.execute("create table payment (id int)");
        runner.withBean(Invoices.class).run(context -> {
            assertThat(isHeld()).isFalse();
            test.accept(context.getBean(Invoices.class));
            assertThat(isHeld()).isFalse();
        });
    }

    private boolean isHeld() {
        Optional<DistributedLock> lock = cluster.node(1).p2p().locks().tryAcquire("invoice:1");
        lock.ifPresent(DistributedLock::close);
        return lock.isEmpty();
    }

    private void pay() {
        jdbc.update("insert into payment values (1)");
    }

    private void pauseNode() {
        cluster.pause(cluster.node(0));
        cluster.advance(Duration.ofSeconds(4));
        cluster.resume(cluster.node(0));
    }

    @Test
    void lockIsHeldUntilTheOwnTransactionHasCommitted() {
        List<Boolean> atCommit = new ArrayList<>();
        run(invoices -> invoices.change(
                1,
                () -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        atCommit.add(isHeld());
                    }
                })));

        assertThat(atCommit).containsExactly(true);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lockIsHeldUntilTheEnclosingTransactionHasEndedAndIsReentrant(boolean rollsBack) {
        run(invoices -> new TransactionTemplate(transactions).executeWithoutResult(status -> {
            invoices.change(1, () -> invoices.change(1, this::pay));
            invoices.change(1, this::pay);
            assertThat(isHeld()).isTrue();
            if (rollsBack) {
                status.setRollbackOnly();
            }
        }));
    }

    @Test
    void lossRollsBackTheOwnOrTheEnclosingTransaction() {
        run(invoices -> {
            assertThatExceptionOfType(LockLostException.class)
                    .isThrownBy(() -> invoices.change(1, () -> {
                        pay();
                        pauseNode();
                    }));
            cluster.advance(Duration.ofSeconds(30));
            assertThatExceptionOfType(LockLostException.class)
                    .isThrownBy(() -> new TransactionTemplate(transactions).executeWithoutResult(status -> {
                        invoices.change(1, this::pay);
                        pauseNode();
                    }));
            cluster.advance(Duration.ofSeconds(30));
        });

        assertThat(jdbc.queryForList("select id from payment")).isEmpty();
    }

    @Test
    void callThrowsWhenItsWaitEndsAndAFailureReleasesTheLock() {
        run(invoices -> {
            try (DistributedLock other = cluster.node(1).p2p().locks().acquire("invoice:1", Duration.ZERO)) {
                assertThatExceptionOfType(LockNotAcquiredException.class)
                        .isThrownBy(() -> invoices.change(1, this::pay))
                        .withMessageContaining(other.key());
            }
            assertThatIllegalStateException()
                    .isThrownBy(() -> invoices.change(1, () -> {
                        throw new IllegalStateException();
                    }));
        });
    }

    @Test
    void lockIsHeldUntilTheReturnedStageIsCompleteEvenIfTheCallerGivesUp() {
        run(invoices -> {
            CompletableFuture<String> sent = new CompletableFuture<>();
            invoices.send(1, sent).cancel(true);
            assertThat(isHeld()).isTrue();
            assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> invoices.change(1, this::pay));
            sent.complete("sent");
            assertThat(invoices.send(1, sent)).isCompletedWithValue("sent");
        });
    }

    @Test
    void methodGetsItsTokenAndAKeyWithoutATextIsRefused() {
        run(invoices -> {
            assertThat(invoices.fenceOf(7)).isLessThan(invoices.fenceOf("7"));
            assertThatIllegalStateException().isThrownBy(P2pLocks::current);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> invoices.fenceOf(null))
                    .withMessageContaining("which is null");
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> invoices.fenceOf(new int[1]))
                    .withMessageContaining("int[]");
        });
    }

    static class Reactive {
        @P2pLock(key = "1")
        Mono<String> run() {
            return Mono.empty();
        }
    }

    static class Misspelled {
        @P2pLock(key = "'invoice:' + #invoice")
        void run(long id) {}
    }

    static class Final {
        @P2pLock(key = "1")
        final void run() {}
    }

    static class AtInit implements InitializingBean {
        @Override
        @P2pLock(key = "1")
        public void afterPropertiesSet() {}
    }

    static class Endless {
        @P2pLock(key = "1", waitFor = "2d")
        void run() {}
    }

    static Stream<Arguments> invalid() {
        return Stream.of(
                Arguments.of(Reactive.class, "is asynchronous"),
                Arguments.of(Misspelled.class, "no parameter has the name 'invoice'"),
                Arguments.of(Final.class, "is final"),
                Arguments.of(AtInit.class, "init method"),
                Arguments.of(Endless.class, "from 0s to 1d"));
    }

    @ParameterizedTest
    @MethodSource("invalid")
    void methodThatALockCannotGuardFailsTheStart(Class<?> bean, String problem) {
        runner.withBean(bean)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("The @P2pLock method")
                        .hasStackTraceContaining(problem));
    }
}
