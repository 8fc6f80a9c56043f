package io.barrel.p2p.spring.boot.internal.outbox;

import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Tells whether the transaction of the calling thread is one of a data source, whichever manager has begun it. */
final class DataSourceTransactions {

    private final Probe probe;
    private final JdbcTemplate jdbc;

    DataSourceTransactions(DataSource dataSource) {
        this.probe = new Probe(dataSource);
        this.jdbc = new JdbcTemplate(dataSource);
    }

    /**
     * Whether statements on the data source commit and roll back with the transaction. In the transaction of another
     * resource, Spring binds a connection to the thread as well, but never commits it. It marks that one as
     * synchronized, which JPA's manager does not do with its own.
     */
    boolean isCurrent() {
        ConnectionCallback<Boolean> autoCommit = Connection::getAutoCommit;
        return TransactionSynchronizationManager.getResource(probe.getResourceFactory())
                        instanceof ConnectionHolder holder
                && (!holder.isSynchronizedWithTransaction() || probe.hasTransaction())
                && Boolean.FALSE.equals(jdbc.execute(autoCommit));
    }

    /** Whether the thread has connections of several data sources. Then Spring hides whose transaction is innermost. */
    static boolean areSeveral() {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                        .filter(ConnectionHolder.class::isInstance)
                        .count()
                > 1;
    }

    /** Begins no transaction. Only a subclass can ask whether there is one. */
    private static final class Probe extends DataSourceTransactionManager {

        private static final long serialVersionUID = 1L;

        Probe(DataSource dataSource) {
            super(dataSource);
        }

        boolean hasTransaction() {
            return isExistingTransaction(doGetTransaction());
        }
    }
}
