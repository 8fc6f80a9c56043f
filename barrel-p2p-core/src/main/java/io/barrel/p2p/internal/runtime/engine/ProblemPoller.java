package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.internal.base.concurrent.CoalescingTask;
import io.barrel.p2p.internal.io.link.Loop;

/** Polls the checks for problems on their own thread, until the loop ends. */
final class ProblemPoller {

    private static final long INTERVAL_MILLIS = 3_000;

    private final Loop loop;
    private final CoalescingTask poll;

    ProblemPoller(NodeContext context) {
        this.loop = context.loop;
        this.poll = new CoalescingTask(context.threads.problems, context.problems::poll);
    }

    void schedule() {
        loop.schedule(this::onTimer, INTERVAL_MILLIS);
    }

    private void onTimer() {
        poll.submit();
        schedule();
    }
}
