package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.spring.boot.internal.jdbc.NetworkTimeout;
import io.barrel.p2p.spring.boot.internal.jdbc.Routing;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The transaction of one attempt, and its connection. A network timeout is in force except in the application's code:
 * its method, its transaction callbacks and the flush of its entities. Used by the thread of the run.
 */
final class RunSession implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.jdbc.RunRecords");

    private final RunTransaction transaction;
    private final DataSource dataSource;
    private @Nullable Connection connection;
    private @Nullable NetworkTimeout timeout;
    private @Nullable TransactionStatus status;
    private @Nullable Runnable beforeStatement;
    private boolean inDoubt;
    private boolean ownsConnection;

    RunSession(RunTransaction transaction, DataSource dataSource) {
        this.transaction = transaction;
        this.dataSource = dataSource;
    }

    /** Begins the transaction. A JDBC manager takes the connection bound to the thread; others get their own. */
    Connection begin() throws SQLException {
        if (transaction.isJdbc() && !TransactionSynchronizationManager.hasResource(dataSource)) {
            Connection borrowed = dataSource.getConnection();
            TransactionSynchronizationManager.bindResource(
                    dataSource, new CheckedHolder(new SimpleConnectionHandle(borrowed)));
            ownsConnection = true;
            use(borrowed);
        }
        status = transaction.manager().getTransaction(transaction.definition());
        if (!(TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder)) {
            throw new IllegalStateException(
                    "The transaction manager does not share its JDBC connection, so the run cannot be recorded in its transaction. With JPA, set a JpaDialect that does");
        }
        if (!ownsConnection) {
            use(holder.getConnection());
        }
        register(new BeforeApplication());
        return holder.getConnection();
    }

    /**
     * Returns a test of whether this thread has selected another tenant than that of the transaction, which has just
     * begun. If it can, the entity manager and the connection of a JPA transaction are checked as a JDBC manager's is.
     */
    BooleanSupplier watch(Connection begun, Routing routing) {
        BooleanSupplier routed = routing.watch(begun);
        RunEntityManager entities = transaction.isJdbc() ? null : RunEntityManager.of(transaction);
        BooleanSupplier resolved = entities == null ? null : entities.watchTenant();
        if (!transaction.isJdbc() && (resolved != null || routing.isWatching())) {
            checkBoundConnection();
            if (entities != null) {
                entities.checkEachUse(this::check);
            }
        }
        return resolved == null ? routed : () -> resolved.getAsBoolean() || routed.getAsBoolean();
    }

    /** The manager keeps its own holder, and unbinds this one in its place. */
    private void checkBoundConnection() {
        ConnectionHolder bound = (ConnectionHolder) TransactionSynchronizationManager.unbindResource(dataSource);
        ConnectionHolder checked = new CheckedHolder(Objects.requireNonNull(bound.getConnectionHandle()));
        TransactionSynchronizationManager.bindResource(dataSource, checked);
        checked.setSynchronizedWithTransaction(bound.isSynchronizedWithTransaction());
        if (bound.hasTimeout()) {
            checked.setTimeoutInMillis(bound.getTimeToLiveInMillis());
        }
    }

    private void check() {
        if (beforeStatement != null) {
            beforeStatement.run();
        }
    }

    private void use(Connection used) throws SQLException {
        connection = used;
        timeout = new NetworkTimeout(used);
        timeout.apply();
    }

    /** The application's code follows. The check precedes each of its uses of the connection or entity manager. */
    void enterApplication(Runnable check) {
        beforeStatement = check;
        restoreTimeout();
    }

    /** Commits, with a last statement after the application's. False on a warning, as for a cancelled commit. */
    boolean commit(Runnable lastStatement) {
        AfterApplication callbacks = new AfterApplication(lastStatement);
        if (!register(callbacks)) {
            callbacks.beforeCommit(false);
        }
        transaction.manager().commit(Objects.requireNonNull(status));
        return !inDoubt;
    }

    /** Rolls back what is not completed, and returns the connection. */
    @Override
    public void close() {
        // Some drivers close their connection, or the database's file, on a thread that is interrupted.
        boolean interrupted = Thread.interrupted();
        beforeStatement = null;
        try {
            if (status != null && !status.isCompleted()) {
                applyTimeout();
                register(new AfterApplication(() -> {}));
                transaction.manager().rollback(status);
            }
        } finally {
            if (ownsConnection) {
                TransactionSynchronizationManager.unbindResourceIfPossible(dataSource);
                restoreTimeout();
                JdbcUtils.closeConnection(connection);
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static boolean register(TransactionSynchronization callbacks) {
        boolean active = TransactionSynchronizationManager.isSynchronizationActive();
        if (active) {
            TransactionSynchronizationManager.registerSynchronization(callbacks);
        }
        return active;
    }

    private void applyTimeout() {
        try {
            if (timeout != null) {
                timeout.apply();
            }
        } catch (SQLException e) {
            log.atDebug().setCause(e).log("The connection has failed, and so will its next statement");
        }
    }

    private void restoreTimeout() {
        if (timeout != null) {
            timeout.restore();
        }
    }

    /** Spring requests the connection from its holder for each statement of a {@code JdbcTemplate}. */
    private final class CheckedHolder extends ConnectionHolder {

        CheckedHolder(ConnectionHandle handle) {
            super(handle);
        }

        @Override
        public void requested() {
            check();
            super.requested();
        }
    }

    /** Called before the application's callbacks. */
    private final class BeforeApplication implements TransactionSynchronization {

        @Override
        public int getOrder() {
            return Ordered.HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            restoreTimeout();
            try {
                inDoubt = Objects.requireNonNull(connection).getWarnings() != null;
            } catch (SQLException e) {
                log.atDebug().setCause(e).log("The connection has failed after its commit");
                inDoubt = true;
            }
        }

        @Override
        public void afterCompletion(int result) {
            restoreTimeout();
        }
    }

    /** Called after the application's callbacks, because it is registered last. */
    private final class AfterApplication implements TransactionSynchronization {

        private final Runnable lastStatement;

        AfterApplication(Runnable lastStatement) {
            this.lastStatement = lastStatement;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            if (!transaction.isJdbc()) {
                Objects.requireNonNull(status).flush();
            }
            beforeStatement = null;
            applyTimeout();
            lastStatement.run();
        }

        @Override
        public void beforeCompletion() {
            beforeStatement = null;
            applyTimeout();
        }

        /** The manager resets the connection next. */
        @Override
        public void afterCompletion(int result) {
            if (ownsConnection) {
                applyTimeout();
            }
        }
    }
}
