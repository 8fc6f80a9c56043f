package io.barrel.p2p.spring.boot.schedule;

import java.sql.Connection;
import javax.sql.DataSource;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Stands in for JPA's manager, on a pool with auto-commit off: it binds a connection without marking it, and calls
 * entity listeners within the commit.
 */
final class FlushingTransactionManager extends AbstractPlatformTransactionManager {

    private static final long serialVersionUID = 1L;

    private final transient DataSource pool;
    private final transient Runnable flush;

    FlushingTransactionManager(DataSource pool, Runnable flush) {
        this.pool = pool;
        this.flush = flush;
    }

    @Override
    protected Object doGetTransaction() {
        return new Object();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        TransactionSynchronizationManager.bindResource(pool, new ConnectionHolder(DataSourceUtils.getConnection(pool)));
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        flush.run();
        new JdbcTemplate(pool).execute((ConnectionCallback<Connection>) connection -> {
            connection.commit();
            return connection;
        });
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
        // The pool rolls back when it gets the connection.
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        ConnectionHolder holder = (ConnectionHolder) TransactionSynchronizationManager.unbindResource(pool);
        DataSourceUtils.releaseConnection(holder.getConnection(), pool);
    }
}
