package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

/** An application that has only a job. */
@SpringBootTest(classes = VirtualTimeTests.Invoices.class, properties = "spring.config.name=none")
@P2pTest(virtualTime = true)
class VirtualTimeTests {

    @EnableAutoConfiguration
    static class Invoices {

        final AtomicInteger runs = new AtomicInteger();

        @P2pScheduled(name = "invoices", cron = "0 0 2 * * *", zone = "UTC", notLaterThan = "1h")
        void send() {
            runs.incrementAndGet();
        }
    }

    @Test
    void jobRunsEachNight(@Autowired InMemoryCluster cluster, @Autowired Invoices invoices) {
        cluster.advance(Duration.ofDays(2));

        assertThat(invoices.runs).hasValue(2);
    }
}
