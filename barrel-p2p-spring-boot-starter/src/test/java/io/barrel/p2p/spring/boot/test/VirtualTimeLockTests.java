package io.barrel.p2p.spring.boot.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import java.time.Duration;
import java.time.Instant;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.annotation.DirtiesContext;

@SpringBootTest(
        classes = VirtualTimeLockTests.App.class,
        webEnvironment = WebEnvironment.NONE,
        properties = "barrel.p2p.jdbc.enabled=true")
@P2pTest(virtualTime = true)
@DirtiesContext
@Tag("long")
class VirtualTimeLockTests {

    @Test
    void lockEndsInVirtualTimeAlsoWithADatabase(@Autowired InMemoryCluster cluster, @Autowired LockProvider locks) {
        Duration atLeast = Duration.ofMinutes(5);
        LockConfiguration digest = new LockConfiguration(Instant.now(), "digest", atLeast, atLeast);
        locks.lock(digest).orElseThrow().unlock();
        assertThat(locks.lock(digest)).isEmpty();

        cluster.advance(atLeast.plusSeconds(1));

        assertThat(locks.lock(digest)).isPresent();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class App {

        @Bean
        DataSource dataSource() {
            return new DriverManagerDataSource(TestDatabase.H2.newDatabase());
        }
    }
}
