package io.barrel.p2p.spring.boot.problems;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.spring.boot.jdbc.JdbcFence;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

/** The training run of an application with all features. It needs a process, because Spring halts the JVM. */
@Tag("long")
@Tag("extended")
class QuietTrainingRunTests {

    private static final String CONNECTS = "A bean has asked for a connection";

    @Test
    void noBeanConnectsToTheDatabaseOrWritesAFile(@TempDir Path home, @TempDir Path logs) {
        try (ChildProcess training = Command.lightJava("-Dspring.context.exit=onRefresh")
                .args(
                        Everything.class.getName(),
                        "--spring.application.name=shop",
                        "--barrel.p2p.bind-address=127.0.0.1",
                        "--barrel.p2p.jdbc.enabled=true",
                        "--barrel.p2p.jdbc.lease.always=true",
                        "--barrel.p2p.shedlock.guarantee=exclusive",
                        "--barrel.p2p.stomp.enabled=true",
                        "--management.endpoints.web.exposure.include=*")
                .directory(home)
                .start(logs.resolve("training.log"))) {
            assertThat(training.awaitExit(PROCESS_TIMEOUT))
                    .as(training.output())
                    .isZero();
            assertThat(training.output()).doesNotContain(CONNECTS);
            assertThat(home).isEmptyDirectory();
        }
    }

    @EnableAutoConfiguration
    @EnableWebSocketMessageBroker
    @Import({Shop.class, Billing.class})
    static class Everything implements WebSocketMessageBrokerConfigurer {

        public static void main(String[] args) {
            SpringApplication.run(Everything.class, args);
        }

        @Override
        public void registerStompEndpoints(StompEndpointRegistry registry) {
            registry.addEndpoint("/chat");
        }

        /** It prints each attempt, because the caller may catch the exception. */
        @Bean
        DataSource dataSource() {
            return new AbstractDriverBasedDataSource() {
                @Override
                protected Connection getConnectionFromDriver(Properties properties) throws SQLException {
                    System.out.println(CONNECTS);
                    throw new SQLException("There is no database");
                }
            };
        }

        @Bean
        JdbcTransactionManager transactionManager(DataSource dataSource) {
            return new JdbcTransactionManager(dataSource);
        }

        @Bean
        SmartInitializingSingleton createLazyBeans(ListableBeanFactory beans) {
            return () -> assertThat(
                            beans.getBeansOfType(Object.class, false, true).values())
                    .hasAtLeastOneElementOfType(JdbcFence.class);
        }
    }

    static class Billing {

        @P2pScheduled(name = "invoices", fixedRate = "1h", exactlyOnce = true, guarantee = Guarantee.EXCLUSIVE)
        void invoice() {}

        @ReminderListener(topic = "refunds", exactlyOnce = true)
        void refund() {}

        @LeaderOnly(value = "payouts", guarantee = Guarantee.EXCLUSIVE)
        public void pay() {}
    }
}
