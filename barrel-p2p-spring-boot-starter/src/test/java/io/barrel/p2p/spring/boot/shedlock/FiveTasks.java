package io.barrel.p2p.spring.boot.shedlock;

import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pCapabilitiesAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The application of {@link ShedLockComparison}, with Spring Boot's one scheduler thread. It appends
 * {@code <milliseconds> <node> <task> begin|end} to the file {@code record} in its working directory.
 */
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "15s")
@ImportAutoConfiguration({
    LifecycleAutoConfiguration.class,
    TaskSchedulingAutoConfiguration.class,
    P2pAutoConfiguration.class,
    P2pCapabilitiesAutoConfiguration.class,
    P2pShedLockAutoConfiguration.class
})
public final class FiveTasks {

    static final String RECORD = "record";

    /** The next run of {@code import} deletes this file and takes {@link #IMPORT}. */
    static final String WORK = "work";

    static final Duration IMPORT = Duration.ofSeconds(25);

    /** Starts one instance. */
    public static void main(String[] arguments) throws IOException {
        SpringApplication.run(FiveTasks.class, arguments).getBean(Tasks.class).note("node", "ready");
    }

    @Bean
    static Tasks tasks(@Value("${node}") String node) {
        return new Tasks(node);
    }

    /** By name, because only the Maven profile of the comparison has that provider. */
    @Bean
    @ConditionalOnProperty(name = "barrel.p2p.enabled", havingValue = "false")
    static LockProvider table() throws ReflectiveOperationException {
        DataSource database = new DriverManagerDataSource("jdbc:sqlite:locks.db?busy_timeout=10000");
        new JdbcTemplate(database)
                .execute("create table if not exists shedlock (name varchar(64) primary key on conflict ignore,"
                        + " lock_until timestamp, locked_at timestamp, locked_by varchar(255))");
        return Class.forName("net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider")
                .asSubclass(LockProvider.class)
                .getConstructor(DataSource.class)
                .newInstance(database);
    }

    static class Tasks {

        private static final Duration SHORT = Duration.ofMillis(10);

        private final String node;

        Tasks(String node) {
            this.node = node;
        }

        @Scheduled(cron = "*/2 * * * * *")
        @SchedulerLock(name = "outbox", lockAtLeastFor = "1s")
        public void outbox() throws IOException, InterruptedException {
            run("outbox", SHORT);
        }

        @Scheduled(cron = "*/5 * * * * *")
        @SchedulerLock(name = "cleanup")
        public void cleanup() throws IOException, InterruptedException {
            run("cleanup", SHORT);
        }

        @Scheduled(cron = "3/10 * * * * *")
        @SchedulerLock(name = "report", lockAtLeastFor = "5s")
        public void report() throws IOException, InterruptedException {
            run("report", Duration.ofMillis(1_500));
        }

        @Scheduled(cron = "1/4 * * * * *")
        @SchedulerLock(name = "import", lockAtLeastFor = "1s", lockAtMostFor = "40s")
        public void importFiles() throws IOException, InterruptedException {
            run("import", Files.deleteIfExists(Path.of(WORK)) ? IMPORT : SHORT);
        }

        @Scheduled(fixedDelay = 3_000)
        @SchedulerLock(name = "digest", lockAtLeastFor = "23h", lockAtMostFor = "23h")
        public void digest() throws IOException, InterruptedException {
            run("digest", SHORT);
        }

        private void run(String task, Duration work) throws IOException, InterruptedException {
            note(task, "begin");
            Thread.sleep(work.toMillis());
            note(task, "end");
        }

        public void note(String task, String what) throws IOException {
            String line = System.currentTimeMillis() + " " + node + " " + task + " " + what + "\n";
            Files.writeString(Path.of(RECORD), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        }
    }
}
