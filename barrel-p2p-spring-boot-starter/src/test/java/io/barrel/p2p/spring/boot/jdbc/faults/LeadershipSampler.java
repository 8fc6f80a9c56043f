package io.barrel.p2p.spring.boot.jdbc.faults;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.Leadership;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Asks a node's latest leadership every 10 ms whether it is held, until the process ends, and journals each yes. */
final class LeadershipSampler {

    private final Candidacy candidacy;
    private final Journal journal;
    private @Nullable Leadership latest;
    private int leaderships;

    LeadershipSampler(Candidacy candidacy, Journal journal) {
        this.candidacy = candidacy;
        this.journal = journal;
        Thread thread = new Thread(this::sampleForever, "leadership-sampler");
        thread.setDaemon(true);
        thread.start();
    }

    boolean isHeld() {
        return candidacy.leadership().isPresent();
    }

    private void sampleForever() {
        while (true) {
            sample();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    /** Asks the leadership that it knows first, as work does that continues after a pause. */
    private void sample() {
        long before = System.nanoTime();
        if (latest != null && latest.isHeld()) {
            journal.write(Journal.Kind.HELD, leaderships, before, System.nanoTime());
            return;
        }
        Leadership present = candidacy.leadership().orElse(null);
        if (present != null && !present.equals(latest)) {
            latest = present;
            leaderships++;
        }
    }
}
