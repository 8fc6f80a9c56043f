package io.barrel.p2p;

import io.barrel.p2p.schedule.Job;
import io.barrel.p2p.schedule.Recurrence;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A node without contacts for a {@link ReleasedCore}. It gives its {@link StateNode}, and takes the name of a job, which then
 * runs each 2 s, or of a topic, with what is to be done with the name of each occurrence.
 */
final class JobsProgram implements Supplier<StateNode>, BiConsumer<String, Consumer<String>> {

    /** Begins the names of topics. */
    static final String TOPIC = "topic-";

    private final StateNodeProgram program;

    JobsProgram(String name, Path directory) {
        program = new StateNodeProgram(name, directory, List.of(), Clock.systemUTC(), 1);
    }

    @Override
    public StateNode get() {
        return program;
    }

    @Override
    public void accept(String name, Consumer<String> work) {
        Job job = occurrence -> work.accept(occurrence.job());
        if (name.startsWith(TOPIC)) {
            program.node.reminders().handle(name, job);
        } else {
            program.node.schedules().schedule(name, Recurrence.every(Duration.ofSeconds(2)), job);
        }
    }
}
