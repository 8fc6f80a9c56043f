package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.internal.client.schedule.RunNotStartedException;
import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.spring.boot.internal.jdbc.Routing;
import io.barrel.p2p.spring.boot.internal.jdbc.RunAdmission;
import io.barrel.p2p.spring.boot.internal.jdbc.RunRecords;
import io.barrel.p2p.spring.boot.internal.support.TrainingRun;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.util.function.SingletonSupplier;

/**
 * Runs a method in a transaction that first records its occurrence. Commits only if the run is a success. The
 * {@code -jobs} threads share only the routing, which is created once; the state of a run is confined to its thread.
 */
final class ExactlyOnceJob implements Job {

    private final Job method;
    private final RunRecords records;
    private final RunAdmission admission;
    private final RunTransaction transaction;
    private final SingletonSupplier<Routing> routing = SingletonSupplier.of(this::examineDataSource);

    ExactlyOnceJob(Job method, RunRecords records, RunAdmission admission, RunTransaction transaction) {
        this.method = method;
        this.records = records;
        this.admission = admission;
        this.transaction = transaction;
        if (!TrainingRun.isActive()) {
            // At the start, on a thread that has selected no tenant.
            routing.obtain();
        }
    }

    private Routing examineDataSource() {
        return records.newRouting(admission.hasSpareConnection());
    }

    @Override
    public void run(Occurrence occurrence) throws Exception {
        RunRecords.Entry entry = null;
        boolean entered = false;
        boolean returned = false;
        admission.setWaiting(true);
        try {
            entry = records.prepare(occurrence);
            try (RunSession session = new RunSession(transaction, records.dataSource())) {
                BooleanSupplier hasSwitched = session.watch(session.begin(), routing.obtain());
                if (entry.insert()) {
                    admission.setWaiting(false);
                    requireNotInterrupted(occurrence);
                    entered = true;
                    call(occurrence, session, hasSwitched);
                    returned = true;
                    if (session.commit(entry::finish)) {
                        return;
                    }
                }
            }
            if (entered) {
                entry.confirm();
            } else {
                entry.skip();
            }
        } catch (Exception | Error failure) {
            if (!entered) {
                requeueIfTransient(failure);
            } else if (!returned && entry != null && failure.getSuppressed().length == 0) {
                // The rollback has succeeded, so the database is there.
                admission.setWaiting(true);
                withdraw(entry, failure);
            }
            throw failure;
        } finally {
            admission.setWaiting(false);
        }
    }

    private void call(Occurrence occurrence, RunSession session, BooleanSupplier hasSwitched) throws Exception {
        AtomicReference<@Nullable RuntimeException> refused = new AtomicReference<>();
        session.enterApplication(() -> {
            if (hasSwitched.getAsBoolean()) {
                RuntimeException e = misrouted();
                refused.set(e);
                throw e;
            }
        });
        method.run(occurrence);
        RuntimeException caught = refused.get();
        if (caught != null) {
            throw caught;
        }
        requireNotInterrupted(occurrence);
    }

    private RuntimeException misrouted() {
        String name = String.valueOf(transaction.definition().getName());
        String cause = name + " has exactlyOnce, so its transaction begins before it is called, on the default tenant."
                + " It has selected another, so its run fails. If that is a read replica, set read-only=true on"
                + " its pool.";
        records.reportMisrouted(name, cause);
        return new InvalidDataAccessApiUsageException(cause + " " + RunRecords.TENANT_FIX);
    }

    /** Other failures before the method are errors of configuration, which no wait would mend. */
    private void requeueIfTransient(Throwable failure) throws RunNotStartedException {
        if (failure instanceof ConcurrencyFailureException || failure instanceof InterruptedException) {
            throw new RunNotStartedException(failure);
        }
        if ((failure instanceof SQLException
                        || failure instanceof DataAccessException
                        || failure instanceof CannotCreateTransactionException
                        || failure instanceof TransactionSystemException)
                && admission.isOutage(failure)) {
            admission.onFailure(transaction.definition().getName(), failure);
            throw new RunNotStartedException(failure);
        }
    }

    /** A method that returns after an interrupt may have done part of its work. */
    private static void requireNotInterrupted(Occurrence occurrence) throws InterruptedException {
        if (Thread.interrupted() || occurrence.wasInterrupted()) {
            throw new InterruptedException("the run was interrupted, so its transaction is rolled back");
        }
    }

    private static void withdraw(RunRecords.Entry entry, Throwable failure) {
        // The run has failed anyway, and an interrupted thread gets no connection.
        Thread.interrupted();
        try {
            entry.withdraw();
        } catch (DataAccessException e) {
            failure.addSuppressed(e);
        }
    }
}
