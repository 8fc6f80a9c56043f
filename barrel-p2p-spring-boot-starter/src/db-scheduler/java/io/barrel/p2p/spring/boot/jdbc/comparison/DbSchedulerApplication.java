package io.barrel.p2p.spring.boot.jdbc.comparison;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.barrel.p2p.spring.boot.jdbc.process.Commands;
import io.barrel.p2p.spring.boot.jdbc.process.DatabaseBeans;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import javax.sql.DataSource;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The application of {@link DbSchedulerComparison} with db-scheduler. Only the Maven profile of the comparison compiles
 * it.
 */
@Import(DatabaseBeans.class)
public final class DbSchedulerApplication extends Contender {

    private final OneTimeTask<String> task = Tasks.oneTime("reminder", String.class)
            .execute((instance, context) -> fire(instance.getId(), instance.getData()));
    private final DataSource dataSource;
    private volatile Scheduler scheduler;

    DbSchedulerApplication(JdbcTemplate jdbc, TransactionTemplate transactions, DataSource dataSource) {
        super(jdbc, transactions);
        this.dataSource = new TransactionAwareDataSourceProxy(dataSource);
        this.scheduler = start(false);
    }

    /** Starts one instance. */
    public static void main(String[] arguments) throws IOException {
        Commands.serve(DbSchedulerApplication.class, arguments);
    }

    private Scheduler start(boolean lockAndFetch) {
        SchedulerBuilder builder = Scheduler.create(dataSource, task)
                .schedulerName(
                        new SchedulerName.Fixed("pid-" + ProcessHandle.current().pid()))
                .threads(THREADS);
        if (lockAndFetch) {
            // The limits that its manual gives for high throughput.
            builder.pollUsingLockAndFetch(1.0, 4.0);
        }
        Scheduler started = builder.build();
        started.start();
        return started;
    }

    /** Also carries out {@code restart <whether with lock-and-fetch>} and {@code poll}. */
    @Override
    public String execute(List<String> words) throws InterruptedException, ExecutionException {
        switch (words.get(0)) {
            case "restart" -> {
                scheduler.stop();
                scheduler = start(Boolean.parseBoolean(words.get(1)));
            }
            case "poll" -> scheduler.triggerCheckForDueExecutions();
            default -> {
                return super.execute(words);
            }
        }
        return "";
    }

    @Override
    CompletionStage<?> schedule(String topic, String name, Instant due, String payload) {
        scheduler.scheduleIfNotExists(task.instance(name, payload), due);
        return CompletableFuture.completedFuture(null);
    }
}
