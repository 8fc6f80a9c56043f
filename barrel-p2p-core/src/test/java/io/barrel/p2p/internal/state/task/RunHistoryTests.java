package io.barrel.p2p.internal.state.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.JobRun;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunHistoryTests {

    private static final long START = 1_800_000_000_000L;

    private static JobRun run(int second) {
        long time = START + 1_000L * second;
        return new JobRun(time, 1, new RunOwner(NodeId.of("x@h"), 7, time), time, "", false);
    }

    @Test
    void formerRunsTakeTheirPlacesInAnyOrder() {
        List<JobRun> runs = List.of();
        for (int i = 0; i < 30; i++) {
            runs = RunHistory.withOlder(runs, run(i * 7 % 30));
        }
        assertThat(runs).hasSize(20).startsWith(run(29), run(28)).endsWith(run(11), run(10));
    }

    @Test
    void runOfAClockThatWasAheadDoesNotStayForever() {
        List<JobRun> runs = RunHistory.with(List.of(), run(1_000_000));
        for (int i = 0; i < 20; i++) {
            runs = RunHistory.with(runs, run(i));
        }
        assertThat(runs).hasSize(20).startsWith(run(19)).endsWith(run(0));
    }
}
