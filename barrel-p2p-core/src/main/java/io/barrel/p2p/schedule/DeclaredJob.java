package io.barrel.p2p.schedule;

import io.barrel.p2p.shaded.protobuf.ByteString;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A job that this node's application has registered. Any thread. */
final class DeclaredJob implements ScheduledJob {

    private static final Logger log = LoggerFactory.getLogger(DeclaredJob.class);

    private final String name;
    private final Recurrence recurrence;
    private final JobOptions options;
    private final Job job;
    private final Declaration declaration;
    private final Consumer<DeclaredJob> closed;

    DeclaredJob(String name, Recurrence recurrence, JobOptions options, Job job, Consumer<DeclaredJob> closed) {
        this.name = name;
        this.recurrence = recurrence;
        this.options = options;
        this.job = job;
        this.closed = closed;
        this.declaration = Declaration.of(recurrence, options, ByteString.EMPTY).withTimeout(0);
        if (recurrence instanceof FixedDelay && (options.missed() != Missed.ONCE || options.notLaterThan() != null)) {
            throw new IllegalArgumentException(
                    "The job " + name + " has a fixed delay, so it misses no ticks: do not set missed or notLaterThan");
        }
    }

    @Override
    public String name() {
        return name;
    }

    Job job() {
        return job;
    }

    ScheduleCommand.Declare declare() {
        return new ScheduleCommand.Declare(
                name,
                declaration,
                options.timeoutMillis(),
                options.initialDelay().toMillis());
    }

    /**
     * Computes the plan after a tick; null if the recurrence fails.
     *
     * @param reader reads the text of a former recurrence
     */
    @Nullable
    Plan plan(ScheduleNotice.Asked asked, Function<String, Recurrence> reader) {
        FormerRecurrence former = asked.former();
        try {
            if (recurrence instanceof FixedDelay delay) {
                Plan before = former == null
                        ? null
                        : Plan.of(former.followedBy(read(former, reader), null), options, asked.after(), asked.now());
                return delay.plan(asked.after(), asked.now(), before);
            }
            Recurrence ticks = former == null ? recurrence : former.followedBy(read(former, reader), recurrence);
            return Plan.of(ticks, options, asked.after(), asked.now());
        } catch (RuntimeException | LinkageError e) {
            log.atError()
                    .setCause(e)
                    .addKeyValue("job", name)
                    .log("The recurrence of the job {} failed, so the job does not run", name);
            return null;
        }
    }

    private @Nullable Recurrence read(FormerRecurrence former, Function<String, Recurrence> reader) {
        if (FixedDelay.isOne(former.text())) {
            return null;
        }
        try {
            return reader.apply(former.text());
        } catch (IllegalArgumentException e) {
            log.atWarn()
                    .addKeyValue("job", name)
                    .log(
                            "The job {} has missed ticks of its former recurrence {} since {}. This node cannot read it, and"
                                    + " counts those of the present one instead",
                            name,
                            former.text(),
                            Instant.ofEpochMilli(former.first()));
            return recurrence instanceof FixedDelay ? null : recurrence;
        }
    }

    @Override
    public void close() {
        closed.accept(this);
    }
}
