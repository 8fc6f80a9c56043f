package com.example.minimal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.client.TestRestTemplate;

@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"barrel.p2p.enabled=false", "server.address=127.0.0.1", "management.endpoints.web.exposure.include=*"})
class TurnedOffTests {

    @Test
    void applicationRunsWithoutANode(@Autowired TestRestTemplate http) {
        assertThat(http.getForObject("/actuator", String.class))
                .contains("/actuator/health")
                .doesNotContain("/actuator/p2p");
    }
}
