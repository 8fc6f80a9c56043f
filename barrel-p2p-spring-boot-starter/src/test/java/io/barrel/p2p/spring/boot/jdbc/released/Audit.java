package io.barrel.p2p.spring.boot.jdbc.released;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A task of the {@link Ledger} that takes longer than its delay, so runs overlap unless its lock excludes them. */
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "10m")
class Audit {

    /** The file to which all instances append a line when a run begins, and one when it ends. */
    static final String RECORD = "audits";

    private final String process;

    Audit(@Value("${process}") String process) {
        this.process = process;
    }

    @Scheduled(fixedDelay = 100)
    @SchedulerLock(name = "audit")
    public void run() throws IOException, InterruptedException {
        Files.writeString(Path.of(RECORD), process + " begins\n", CREATE, APPEND);
        try {
            Thread.sleep(200);
        } finally {
            Files.writeString(Path.of(RECORD), process + " ends\n", APPEND);
        }
    }
}
