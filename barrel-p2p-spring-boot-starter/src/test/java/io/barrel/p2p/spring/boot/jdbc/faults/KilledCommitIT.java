package io.barrel.p2p.spring.boot.jdbc.faults;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.jdbc.TestDatabase;
import io.barrel.p2p.spring.boot.jdbc.faults.Rush.Step;
import io.barrel.p2p.spring.boot.jdbc.process.ApplicationProcess;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Kills a process at each step of a transaction with reminders, under eight writers. The orders' table judges. */
@Tag("long")
@Tag("extended")
class KilledCommitIT {

    private final String url = TestDatabase.POSTGRESQL.newDatabase();
    private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "outbox: {0}")
    @ValueSource(booleans = {true, false})
    void remindersFollowTheOrders(boolean outbox) {
        jdbc.execute(Rush.TABLES);
        for (Step step : Step.values()) {
            try (ApplicationProcess shop = start(step.name(), outbox)) {
                var unused = shop.send("rush " + step);
                assertThat(shop.awaitExit(PROCESS_TIMEOUT)).isEqualTo(Halt.EXIT_CODE);
            }
        }

        Set<String> unpaid;
        try (ApplicationProcess shop = start("last", outbox)) {
            await().atMost(PROCESS_TIMEOUT)
                    .until(() -> shop.ask("pending " + Rush.CONFIRM).isEmpty());
            unpaid = Set.of(shop.ask("pending " + Rush.UNPAID).split(" ", -1));
        }

        // Only a transaction that has not returned may be in doubt, and only without the outbox.
        Set<String> inDoubt = outbox ? Set.of() : ids("attempt where not returned");
        Set<String> phantoms = ids("effect where not existed");
        Set<String> surplus = new HashSet<>(unpaid);
        surplus.removeAll(ids("orders where not paid"));
        System.out.printf(
                "outbox %s: %d orders, %d rolled back, %d open at a kill, %d fired and %d left in doubt%n",
                outbox,
                ids("orders").size(),
                ids("attempt where id not in (select id from orders)").size(),
                ids("attempt where not returned").size(),
                phantoms.size(),
                surplus.size());
        assertThat(ids("effect where existed")).as("confirmed").isNotEmpty().isEqualTo(ids("orders"));
        assertThat(unpaid).containsAll(ids("orders where not paid"));
        assertThat(inDoubt).containsAll(phantoms).containsAll(surplus);
        assertThat(ids("orders")).as("fired before the commit").noneMatch(phantoms::contains);
    }

    private Set<String> ids(String from) {
        return Set.copyOf(jdbc.queryForList("select id from " + from, String.class));
    }

    private ApplicationProcess start(String name, boolean outbox) {
        List<String> properties = List.of(
                "spring.datasource.url=" + url,
                "barrel.p2p.jdbc.enabled=" + outbox,
                "barrel.p2p.jdbc.initialize-schema=always",
                "barrel.p2p.cookie=cookie-of-the-fault-test",
                "barrel.p2p.node-name=a@shop",
                "barrel.p2p.data-dir=data",
                "barrel.p2p.bind-address=127.0.0.1",
                "barrel.p2p.listen-port=0");
        ApplicationProcess process = new ApplicationProcess(Rush.class.getName(), directory, name, properties);
        process.awaitStart();
        return process;
    }
}
