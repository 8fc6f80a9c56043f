package io.barrel.p2p.benchmarks.limits;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.JobOptions;
import io.barrel.p2p.schedule.Missed;
import io.barrel.p2p.schedule.Schedules;
import java.util.BitSet;

/** Jobs that only report their runs. They make up for all missed ticks, so that a late tick is not a lost one. */
final class JobItems implements Items {

    private final Schedules schedules;

    JobItems(BarrelP2p node, Timetable timetable) {
        this.schedules = node.schedules();
        JobOptions options = JobOptions.builder().missed(Missed.ALL).build();
        for (int job = 0; job < timetable.jobs(); job++) {
            schedules.schedule(Integer.toString(job), timetable.recurrence(job), options, LimitNode::reportRun);
        }
    }

    /** The jobs whose next tick is planned. */
    @Override
    public BitSet inventory() {
        return schedules.jobs().stream()
                .filter(job -> job.next().isPresent())
                .mapToInt(job -> Integer.parseInt(job.name()))
                .collect(BitSet::new, BitSet::set, BitSet::or);
    }
}
