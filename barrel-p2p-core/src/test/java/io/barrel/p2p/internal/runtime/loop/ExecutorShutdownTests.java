package io.barrel.p2p.internal.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExecutorShutdownTests {

    private final ManualExecutor executor = new ManualExecutor();
    private final List<String> ran = new ArrayList<>();

    @Test
    void taskThatDidNotBeginInTimeIsDropped() {
        executor.execute(() -> ran.add("task"));
        ExecutorShutdown.close(executor, 1);

        assertThat(executor.isTerminated()).isTrue();
        assertThat(ran).isEmpty();
    }

    /** Somebody waits for a future that such a task completes. */
    @Test
    void mandatoryTaskRunsHereIfItDidNotBeginInTime() {
        executor.execute(() -> ran.add("one"));
        executor.execute(() -> ran.add("two"));
        ExecutorShutdown.close(executor, 1).forEach(Runnable::run);

        assertThat(executor.isTerminated()).isTrue();
        assertThat(ran).containsExactly("one", "two");
    }
}
