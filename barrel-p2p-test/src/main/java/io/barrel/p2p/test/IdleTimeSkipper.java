package io.barrel.p2p.test;

import io.barrel.p2p.internal.client.schedule.SchedulesClient;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import io.barrel.p2p.wire.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/** Advances long spans of virtual time quickly, by skipping the time in which no job or reminder is due. */
final class IdleTimeSkipper {

    /** Times up to this length are not shortened. */
    private static final long SHORT_MILLIS = 3_600_000;

    /** This much time passes in full at first, so that requests have ended and nodes that are gone are known. */
    private static final long FULL_MILLIS = 900_000;

    /** This much time passes in full before a job is due, at the end, and between two skips. */
    private static final long MARGIN_MILLIS = 5_000;

    private final VirtualTime time;
    private final List<TestNode> nodes;

    IdleTimeSkipper(VirtualTime time, List<TestNode> nodes) {
        this.time = time;
        this.nodes = nodes;
    }

    /** Does the same as {@link VirtualTime#advanceUntil}, but may skip time. */
    boolean advanceUntil(BooleanSupplier condition, Duration atMost) {
        if (atMost.toMillis() <= SHORT_MILLIS) {
            return advanceWithoutSkipping(condition, atMost.toMillis());
        }
        long end = time.wall() + atMost.toMillis();
        boolean hadJob = nextJob() != Long.MAX_VALUE;
        boolean holds = advanceWithoutSkipping(condition, FULL_MILLIS);
        // A job that was scheduled just before this call is listed only now.
        if (!holds && !hadJob && nextJob() == Long.MAX_VALUE) {
            return advanceWithoutSkipping(condition, end - time.wall());
        }
        while (!holds && time.wall() < end) {
            skip(end);
            holds = advanceWithoutSkipping(condition, Math.min(MARGIN_MILLIS, end - time.wall()));
        }
        return holds;
    }

    private boolean advanceWithoutSkipping(BooleanSupplier condition, long millis) {
        return time.advanceUntil(condition, Duration.ofMillis(millis));
    }

    private void skip(long end) {
        long until = Math.min(end, nextJob()) - MARGIN_MILLIS;
        long millis = Math.min(SHORT_MILLIS, until - time.wall());
        if (millis > 0) {
            time.skip(millis);
            for (TestNode node : nodes) {
                if (node.state() == TestNode.State.RUNNING && node.p2p().schedules() instanceof SchedulesClient jobs) {
                    jobs.onTimeSkipped(millis);
                }
            }
        }
    }

    /** When the next job or reminder is due; now if one is running. */
    private long nextJob() {
        return nodes.stream()
                .filter(node -> node.state() == TestNode.State.RUNNING)
                .map(TestNode::p2p)
                .flatMapToLong(node -> LongStream.concat(
                        node.schedules().jobs().stream()
                                .filter(job -> !job.nodes().isEmpty())
                                .mapToLong(job -> due(job.runningOn(), job.next())),
                        node.reminders().topics().stream()
                                .filter(topic -> !node.reminders().nodes(topic).isEmpty())
                                .flatMap(topic -> node.reminders().list(topic).stream())
                                .mapToLong(reminder -> due(reminder.runningOn(), reminder.next()))))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private long due(Optional<NodeId> runningOn, Optional<Instant> at) {
        if (runningOn.isPresent()) {
            return time.wall();
        }
        return at.map(next -> Duration.between(VirtualTime.START, next).toMillis())
                .orElse(Long.MAX_VALUE);
    }
}
