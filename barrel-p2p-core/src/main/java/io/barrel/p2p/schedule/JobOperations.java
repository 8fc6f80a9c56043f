package io.barrel.p2p.schedule;

import io.barrel.p2p.claim.ClaimView;
import io.barrel.p2p.claim.GroupView.Participant;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartPorts;
import io.barrel.p2p.schedule.JobOperationException.Reason;
import java.util.List;

/** Applies operator commands (run, interrupt, pause, resume) on any node, by writing the job's entry. On the loop. */
record JobOperations(PartPorts ports, Entries book, ClaimView claims) {

    /** What an operator can ask for. */
    enum Operation {
        RUN,
        INTERRUPT,
        PAUSE,
        RESUME
    }

    Answer apply(String job, Operation operation) {
        JobState state = book.state(job);
        if (!book.isSynchronized()) {
            return Reason.NOT_SYNCHRONIZED.answer();
        }
        if (state == null) {
            return Reason.UNKNOWN_JOB.answer();
        }
        List<Participant> nodes = claims.group(JobKeeper.NAMES.group(job)).participants();
        long now = ports.wallMillis().getAsLong();
        return switch (operation) {
            case RUN -> nodes.isEmpty() ? Reason.NO_NODE.answer() : run(job, state, now);
            case INTERRUPT -> book.requestInterrupt(job);
            case PAUSE ->
                nodes.stream().anyMatch(Failover::isEarlierRelease)
                        ? Reason.EARLIER_RELEASE.answer()
                        : pause(job, state, true, now);
            case RESUME -> pause(job, state, false, now);
        };
    }

    private Answer run(String job, JobState state, long now) {
        if (state.isRunning()) {
            return Reason.RUNNING.answer();
        }
        Turn turn = state.turn();
        boolean paused = state.control().paused();
        if (!state.isToRunAgain()) {
            if (!paused && turn.scheduledFor() != 0 && turn.scheduledFor() - now < Plan.SHORTEST_MILLIS) {
                // That tick is the run: two occurrences cannot be so close.
                return Answer.DONE;
            }
            JobRun last = state.last();
            long id = last != null && last.scheduledFor().toEpochMilli() == now ? now + 1 : now;
            turn = Turn.of(id, paused ? 0 : turn.scheduledFor(), turn.missed());
        }
        book.declare(
                job,
                state.with(state.previous(), turn)
                        .with(state.control().withRequested(turn.scheduledFor()))
                        .retried(now, Attempt.NONE));
        return Answer.DONE;
    }

    private Answer pause(String job, JobState state, boolean paused, long now) {
        Control control = state.control();
        if (paused) {
            book.declare(job, state.with(control.withPaused(true, control.paused() ? control.pauseChangedAt() : now)));
        } else if (control.paused()) {
            book.declare(job, Redefinition.fromNow(state.with(control.withPaused(false, now)), now));
        }
        return Answer.DONE;
    }
}
