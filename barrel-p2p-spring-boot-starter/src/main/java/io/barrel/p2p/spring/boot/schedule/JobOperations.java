package io.barrel.p2p.spring.boot.schedule;

import io.barrel.p2p.schedule.JobOperationException;
import io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Waits for operations on jobs and runs, and turns their refusals into responses of the endpoint. Any thread. */
final class JobOperations {

    private JobOperations() {}

    static void await(CompletionStage<Void> operation) {
        NodeCalls.await(
                operation.exceptionallyCompose(failure -> failure.getCause() instanceof JobOperationException refusal
                        ? CompletableFuture.failedFuture(toOperationException(refusal))
                        : operation));
    }

    private static P2pOperationException toOperationException(JobOperationException refusal) {
        String reason = refusal.getMessage() + ".";
        return switch (refusal.reason()) {
            case UNKNOWN_JOB -> P2pOperationException.notFound("unknown_job", reason);
            case NOT_SYNCHRONIZED -> P2pOperationException.unavailable("not_synchronized", reason);
            case NO_NODE -> P2pOperationException.conflict("job_unattended", reason);
            case DECLARED -> P2pOperationException.conflict("job_declared", reason);
            case RUNNING -> P2pOperationException.conflict("run_under_way", reason);
            case NOT_RUNNING -> P2pOperationException.conflict("no_run_under_way", reason);
        };
    }
}
