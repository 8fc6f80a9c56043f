package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.runtime.storage.NoOwnerCheck;
import io.barrel.p2p.spring.boot.internal.jdbc.Database;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;

/**
 * The cluster name under which the node of a test uses a database that others may use too. It is unique to the JVM. A
 * context that replaces a closed one gets the same name, and so finds its maps and reminders. Any thread may start or
 * close a context; the monitor of the copy-on-write list of names guards the choice of a free one.
 */
final class TestClusterName implements DisposableBean {

    private static final String PREFIX = "p2p-test-";

    @SuppressWarnings("TimeInStaticInitializer") // the time of the first test is intended
    private static final String OF_JVM = PREFIX + Instant.now().getEpochSecond() + "-" + UUID.randomUUID() + "-";

    /** A JVM that was killed, or had no open context at its exit, leaves rows. Later tests delete them at this age. */
    private static final Duration RETENTION = Duration.ofDays(1);

    private static final List<String> TABLES = List.of("p2p_node", "p2p_entry", "p2p_outbox", "p2p_run", "p2p_lease");

    /** The name of each open context. */
    private static final List<String> inUse = new CopyOnWriteArrayList<>();

    private static final Logger logger = LoggerFactory.getLogger(TestClusterName.class);

    private final String cluster;
    private final Database database;

    /** Takes a name; contexts with a {@code shared} one form a cluster. */
    TestClusterName(boolean shared, Database database) {
        this.database = database;
        synchronized (inUse) {
            int number = shared ? 0 : 1;
            while (!shared && inUse.contains(OF_JVM + number)) {
                number++;
            }
            this.cluster = OF_JVM + number;
            inUse.add(cluster);
        }
    }

    BarrelP2pConfig applyTo(BarrelP2pConfig config) {
        return config.toBuilder()
                .clusterName(cluster)
                .contactNodes(List.of())
                .with(NoOwnerCheck.INSTANCE)
                .build();
    }

    /** Called after the node has stopped. */
    @Override
    public void destroy() {
        inUse.remove(cluster);
        String expired = PREFIX + Instant.now().minus(RETENTION).getEpochSecond();
        try {
            deleteRowsOf(name ->
                    name.startsWith(OF_JVM) ? isJvmExiting() && !inUse.contains(name) : name.compareTo(expired) < 0);
        } catch (DataAccessException e) {
            logger.atInfo().log("The rows of this test stay in the database for a day: {}", e.getMessage());
        }
    }

    /** Deletes the rows of those generated names that match. No node that has such a name may run. */
    void deleteRowsOf(Predicate<String> names) {
        String generated = PREFIX + "__________-________-____-____-____-____________-%";
        for (String table : TABLES) {
            String select = database.sql("select distinct cluster_name from " + table + " where cluster_name like ?");
            String delete = database.sql("delete from " + table + " where cluster_name = ?");
            try {
                database.autoCommit(jdbc -> jdbc.query(select, (row, index) -> row.getString(1), generated)).stream()
                        .filter(names)
                        .forEach(name -> database.autoCommit(jdbc -> jdbc.update(delete, name)));
            } catch (BadSqlGrammarException e) {
                logger.atDebug().setCause(e).log("No rows to delete: the part that needs {} is off", table);
            }
        }
    }

    private static boolean isJvmExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shutdownInProgress) {
            return true;
        }
    }
}
