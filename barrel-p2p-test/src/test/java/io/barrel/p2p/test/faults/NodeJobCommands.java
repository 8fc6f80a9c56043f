package io.barrel.p2p.test.faults;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * The commands of a node's process for jobs, one line each, and its output:
 *
 * <pre>
 * work                          working               (declares a job for each second, missed ones included)
 * event 1767225600000 ran n1@faults 1767225600000     (for which second)
 * </pre>
 */
final class NodeJobCommands {

    private static final String JOB = "faults";
    private static final JobOptions ALL =
            JobOptions.builder().missed(Missed.ALL).build();

    private final BarrelP2p node;
    private final NodeId self;

    NodeJobCommands(BarrelP2p node, NodeId self) {
        this.node = node;
        this.self = self;
    }

    /** The answer to a line; empty if it is not one of those above. */
    Optional<String> execute(String line) {
        if (!line.equals("work")) {
            return Optional.empty();
        }
        node.schedules().schedule(JOB, Recurrence.every(Duration.ofSeconds(1)), ALL, this::run);
        return Optional.of("working");
    }

    private void run(Occurrence occurrence) {
        System.out.println("event " + System.currentTimeMillis() + " ran " + self + " "
                + occurrence.scheduledFor().toEpochMilli());
    }
}
