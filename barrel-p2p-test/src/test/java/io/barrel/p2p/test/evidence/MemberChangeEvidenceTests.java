package io.barrel.p2p.test.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.roster.MemberStatus;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The CPU time that one whole node needs for a change of membership, and for its problem checks after one. */
@Tag("evidence")
class MemberChangeEvidenceTests {

    private static final int ROUNDS = 60;

    private final Map<Cell, List<Double>> micros = new LinkedHashMap<>();

    private record Cell(int members, String work) {}

    /** The sizes alternate, so that the JVM is as warm for one as for the other. */
    @Test
    void costOfAChange() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            IntStream.range(0, 10).forEach(any -> replaceAQuarter(100));
            replaceAQuarter(1_000);
        }
        Table table = new Table("members", "work", "cpu_us");
        micros.forEach((cell, rounds) -> table.add(cell.members(), cell.work(), medianOfSecondHalf(rounds)));
        table.write(EvidenceDirectory.named("roster").resolve("changes.csv"));
    }

    private void replaceAQuarter(int size) {
        int quarter = size / 4;
        try (ScriptedMembers members = new ScriptedMembers()) {
            IntStream.range(2, size).forEach(index -> members.announce(index, MemberStatus.ALIVE));
            members.check();

            measure(size, "suspected", quarter, () -> change(members, size - quarter, size, MemberStatus.SUSPECT));
            measure(size, "check_while_suspected", 1, members::check);
            members.advance(Duration.ofSeconds(1));
            measure(size, "dead", quarter, () -> change(members, size - quarter, size, MemberStatus.DEAD));
            measure(size, "check_while_dead", 1, members::check);
            measure(size, "joined", quarter, () -> change(members, size, size + quarter, MemberStatus.ALIVE));
            measure(size, "left", quarter, () -> change(members, size, size + quarter, MemberStatus.LEFT));
            measure(size, "check_after_leaves", 1, members::check);
            measure(size, "check_at_rest", 1, members::check);

            assertThat(members.count(MemberStatus.ALIVE)).isEqualTo(size - quarter);
            assertThat(members.count(MemberStatus.DEAD)).isEqualTo(quarter);
            assertThat(members.count(MemberStatus.LEFT)).isEqualTo(quarter);
        }
    }

    private static void change(ScriptedMembers members, int from, int to, MemberStatus status) {
        IntStream.range(from, to).forEach(index -> members.announce(index, status));
    }

    private void measure(int size, String work, int count, Runnable task) {
        long begin = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        task.run();
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begin;
        micros.computeIfAbsent(new Cell(size, work), key -> new ArrayList<>()).add(nanos / 1e3 / count);
    }

    /** The first half warms the JVM up. */
    private static double medianOfSecondHalf(List<Double> rounds) {
        List<Double> sorted = rounds.stream().skip(rounds.size() / 2).sorted().toList();
        return sorted.get(sorted.size() / 2);
    }
}
