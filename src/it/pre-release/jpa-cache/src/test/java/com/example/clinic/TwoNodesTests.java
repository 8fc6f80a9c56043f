package com.example.clinic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.roster.Roster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.RestClient;

/** Two nodes of the application with one database. */
class TwoNodesTests {

    private static Node one;
    private static Node two;

    @BeforeAll
    static void start() {
        Awaitility.setDefaultTimeout(Duration.ofSeconds(30));
        one = Node.start("one");
        two = Node.start("two");
        await().until(() -> one.members() == 2 && two.members() == 2);
    }

    @AfterAll
    static void stop() {
        two.context().close();
        one.context().close();
    }

    @Test
    void evictionReachesWhatTheRepositoryOfTheOtherNodeCaches() {
        PageRequest newest = PageRequest.of(0, 1, Sort.by("id").descending());
        await().untilAsserted(() -> {
            assertThat(two.vets().findAll()).isSameAs(two.vets().findAll());
            assertThat(two.vets().findAll(newest)).isSameAs(two.vets().findAll(newest));
        });

        Vet vet = one.clinic().hire("Adler");

        await().untilAsserted(() -> {
            assertThat(two.vets().findAll()).contains(vet);
            assertThat(two.vets().findAll(newest)).containsExactly(vet);
        });
    }

    @Test
    void entityEvictsAnEqualOneWithOtherFields() {
        Vet vet = one.clinic().hire("Baker");
        two.cacheBadge(vet, "Dr. Baker");

        Vet edited = one.vets().findById(vet.getId());
        edited.setName("Brook");
        one.clinic().rename(edited, edited.getName());

        await().untilAsserted(() -> assertThat(two.clinic().badge(vet)).isEqualTo("Dr. Brook"));
    }

    @Test
    void proxyEvictsItsEntity() {
        Vet vet = one.clinic().hire("Clark");
        two.cacheBadge(vet, "Dr. Clark");

        one.transaction()
                .executeWithoutResult(status -> one.clinic().rename(one.vets().getReferenceById(vet.getId()), "Cohen"));

        await().untilAsserted(() -> assertThat(two.clinic().badge(vet)).isEqualTo("Dr. Cohen"));
    }

    @Test
    void noNodeKeepsWhatItLoadsBeforeTheCommit() {
        Vet vet = one.clinic().hire("Davis");

        one.transaction().executeWithoutResult(status -> {
            one.clinic().rename(vet, "Dunne");
            assertThat(onOtherThread(() -> List.of(one.clinic().badge(vet), two.clinic().badge(vet))))
                    .containsOnly("Dr. Davis");
        });

        assertThat(one.clinic().badge(vet)).isEqualTo("Dr. Dunne");
        await().untilAsserted(() -> assertThat(two.clinic().badge(vet)).isEqualTo("Dr. Dunne"));
    }

    @Test
    void valueThatIsRolledBackStaysInItsTransaction() {
        Vet vet = one.clinic().hire("Evans");

        one.transaction().executeWithoutResult(status -> {
            one.clinic().rename(vet, "Error");
            assertThat(one.clinic().badge(vet)).isEqualTo("Dr. Error");
            assertThat(onOtherThread(() -> one.clinic().badge(vet))).isEqualTo("Dr. Evans");
            status.setRollbackOnly();
        });

        assertThat(List.of(one.clinic().badge(vet), two.clinic().badge(vet))).containsOnly("Dr. Evans");
    }

    @Test
    void actuatorClearsACacheThatOnlyTheOtherNodeHasUsed() {
        long id = one.clinic().hire("Frost").getId();
        assertThat(two.clinic().doorplate(id)).isEqualTo("Frost");
        one.context().getBean(JdbcTemplate.class).update("update vet set name = 'Flynn' where id = ?", id);
        assertThat(two.clinic().doorplate(id)).isEqualTo("Frost");

        String port = one.context().getEnvironment().getProperty("local.server.port");
        RestClient.create("http://127.0.0.1:" + port)
                .delete()
                .uri("/actuator/caches")
                .retrieve()
                .toBodilessEntity();

        await().untilAsserted(() -> assertThat(two.clinic().doorplate(id)).isEqualTo("Flynn"));
    }

    private static <T> T onOtherThread(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start()).join();
    }

    private record Node(ConfigurableApplicationContext context) {

        /** The arguments only let two nodes share a machine, a directory and a database. */
        static Node start(String name) {
            return new Node(SpringApplication.run(
                    ClinicApplication.class,
                    "--server.address=127.0.0.1",
                    "--server.port=0",
                    "--spring.datasource.url=jdbc:h2:mem:clinic",
                    "--spring.jpa.hibernate.ddl-auto=update",
                    "--barrel.p2p.bind-address=127.0.0.1",
                    "--barrel.p2p.data-dir=target/" + name));
        }

        int members() {
            return context.getBean(Roster.class).members().size();
        }

        Clinic clinic() {
            return context.getBean(Clinic.class);
        }

        VetRepository vets() {
            return context.getBean(VetRepository.class);
        }

        TransactionTemplate transaction() {
            return context.getBean(TransactionTemplate.class);
        }

        /** Waits until the badge comes from the cache: evictions of a former test may still arrive. */
        void cacheBadge(Vet vet, String expected) {
            await().untilAsserted(
                    () -> assertThat(clinic().badge(vet)).isEqualTo(expected).isSameAs(clinic().badge(vet)));
        }
    }
}
