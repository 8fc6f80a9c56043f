package io.barrel.p2p.internal.base.problem;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the measurements of one meter or observation. Its registry, filters and handlers are application code: if
 * they fail, that measurement is lost, with at most one warning a minute. Any thread; its monitor guards the warnings.
 */
public final class Measurements {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.Measurements");

    private final String name;
    private long nextWarningNanos = System.nanoTime();

    /** For the meter or observation of that name. */
    public Measurements(String name) {
        this.name = name;
    }

    /** The name of the meter or observation. */
    public String name() {
        return name;
    }

    /** Runs a step that registers or records, and does not throw. */
    public void record(ApplicationCode.Action step) {
        ApplicationCode.run(step, this::onFailure);
    }

    /** Reports the printable failure of a step. */
    public void onFailure(Throwable failure) {
        if (isWarningDue()) {
            log.atWarn()
                    .setCause(failure)
                    .log(
                            "A measurement of {} is lost. Check its settings in management.metrics, and the"
                                    + " application's meter filters and observation handlers",
                            name);
        }
    }

    private synchronized boolean isWarningDue() {
        long now = System.nanoTime();
        boolean due = now - nextWarningNanos >= 0;
        if (due) {
            nextWarningNanos = now + TimeUnit.MINUTES.toNanos(1);
        }
        return due;
    }
}
