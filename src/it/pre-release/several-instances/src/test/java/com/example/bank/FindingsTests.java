package com.example.bank;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class FindingsTests {

    @Test
    void findingsAreListedAtOnceAndLoggedWhenASecondInstanceJoins(CapturedOutput output) {
        try (Instance first = Instance.start("pair", List.of())) {
            assertThat(first.listed("problems", "advice")).containsExactlyInAnyOrderElementsOf(Instance.FINDINGS);
            assertThat(first.listed("problems")).containsExactly("cacheManager");
            assertThat(output).doesNotContain("local_state", "scheduled_everywhere");

            try (Instance second = Instance.start("pair", List.of())) {
                for (Instance instance : List.of(first, second)) {
                    instance.awaitMembers(2);
                    assertThat(instance.listed("problems")).containsExactly("hibernate-cache", "cacheManager");
                }
                for (String subject : Instance.FINDINGS) {
                    await().untilAsserted(() -> assertThat(output.getOut().lines())
                            .as("one line of each instance")
                            .filteredOn(line -> line.contains(":" + subject + ": "))
                            .hasSize(2));
                }
                assertThat(output.getOut()).containsPattern("ERROR .* Problem local_state:hibernate-cache: ");
                assertThat(output.getOut()).containsPattern("INFO .* Advice local_state:stomp-broker: ");

                // Why that one is an error.
                second.send("GET", "/balance?id=1");
                first.send("POST", "/pay?id=1&amount=60");
                second.send("POST", "/rename?id=1&owner=Alma");
                assertThat(first.database().queryForObject("select balance from account where id = 1", int.class))
                        .isEqualTo(100);
            }
        }
    }

    @Test
    void eachFixEndsItsFindingAndNoOther() {
        int all = Instance.FINDINGS.size();
        for (int fixed = 1; fixed < all; fixed++) {
            try (Instance instance = Instance.start("fix" + fixed, Instance.FINDINGS.subList(0, fixed))) {
                assertThat(instance.listed("problems", "advice"))
                        .containsExactlyInAnyOrderElementsOf(Instance.FINDINGS.subList(fixed, all));
            }
        }
    }

    @Test
    void librariesThatHoldNoStateAreNotReported() {
        try (Instance instance = Instance.start(
                "unused",
                List.of("stateless", "relay"),
                "--spring.jpa.properties.hibernate.classcache.com.example.bank.Account=read-only",
                "--spring.security.oauth2.client.registration.partner.authorization-grant-type=client_credentials",
                "--spring.quartz.auto-startup=false")) {
            assertThat(instance.listed("advice"))
                    .containsExactlyInAnyOrder("hibernate-query-cache", "interest.credit", "modulith-events");
        }
    }

    @Test
    void findingsCanBeAcknowledgedAndLazyBeansAreFound() {
        try (Instance instance = Instance.start(
                "lazy",
                List.of(),
                "--spring.main.lazy-initialization=true",
                "--spring.jpa.bootstrap=async",
                "--spring.task.execution.mode=force",
                "--barrel.p2p.problems.acknowledged=local_state:stomp-broker,scheduled_everywhere")) {
            instance.send("GET", "/balance?id=1");

            assertThat(instance.listed("acknowledged")).containsExactly("stomp-broker", "interest.credit");
            assertThat(instance.listed("advice")).contains("hibernate-cache").doesNotContain("stomp-broker");
        }
    }
}
