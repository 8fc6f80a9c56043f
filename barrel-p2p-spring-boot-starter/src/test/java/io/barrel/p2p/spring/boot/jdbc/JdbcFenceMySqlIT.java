package io.barrel.p2p.spring.boot.jdbc;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.ConcurrencyFailureException;

/** The contract on MySQL and MariaDB, with the settings that change how they count and lock rows. */
@Tag("extended")
class JdbcFenceMySqlIT {

    abstract static class InnoDbContract extends JdbcFenceContract {

        @Override
        String countOfWaiting() {
            return "select `count` from information_schema.innodb_metrics where name = 'lock_row_lock_current_waits'";
        }

        @Override
        List<String> caseInsensitiveTable() throws IOException {
            return List.of(releasedScript());
        }

        /** Not SERIALIZABLE: there the query locks the table, so the later leader cannot commit in between. */
        @Override
        @ParameterizedTest(name = "isolation {0}, the first ever: {1}")
        @CsvSource({"2, true", "2, false", "4, true", "4, false"})
        void transactionThatBeganBeforeTheLaterLeaderCommittedIsRefused(int isolation, boolean firstEver) {
            super.transactionThatBeganBeforeTheLaterLeaderCommittedIsRefused(isolation, firstEver);
        }

        /** The database may roll back all of one that waited, so the fence must not go on in it. */
        @Test
        void transactionOfTheCallerCommitsWholeOrFailsIfTheFirstWriteRollsBack() throws Exception {
            OpenTransaction first = new OpenTransaction(FORMER, "first");
            Runnable joining = () -> transaction().executeWithoutResult(status -> {
                writing("before").run();
                fence.run(FORMER, "rollup", writing("fenced"));
            });
            List<Future<?>> following = List.of(waiting(joining), waiting(joining));

            first.rollBack();

            int committed = 0;
            for (Future<?> transaction : following) {
                try {
                    transaction.get(AWAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                    committed++;
                } catch (ExecutionException e) {
                    assertThat(e).hasCauseInstanceOf(ConcurrencyFailureException.class);
                }
            }
            assertThat(written()).contains("before", "fenced").hasSize(2 * committed);
        }
    }

    @Nested
    class MySqlCountingChangedRows extends InnoDbContract {

        @Override
        String newDatabase() {
            return TestDatabase.MYSQL.newDatabase() + "&useAffectedRows=true";
        }
    }

    @Nested
    @Tag("pre-release")
    class MySql extends InnoDbContract {

        @Override
        String newDatabase() {
            return TestDatabase.MYSQL.newDatabase();
        }
    }

    @Nested
    class MariaDb extends InnoDbContract {

        @Override
        String newDatabase() {
            return TestDatabase.MARIADB.newDatabase();
        }
    }

    /** The default of MariaDB since 11.6. */
    @Nested
    @Tag("pre-release")
    class MariaDbWithSnapshotIsolation extends InnoDbContract {

        @Override
        String newDatabase() {
            return TestDatabase.MARIADB.newDatabase() + "&sessionVariables=innodb_snapshot_isolation=ON";
        }
    }
}
