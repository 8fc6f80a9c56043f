package io.barrel.p2p.spring.boot.internal.lifecycle;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.NodeFailure;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.error.LinkageProblem;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Fails the start of an application whose node has failed permanently. */
final class FailureGate {

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private FailureGate() {}

    /**
     * Waits while the node restarts, which takes a few seconds at most.
     *
     * @throws NodeStartException if its failure is permanent
     */
    static void pass(BarrelP2p node) {
        for (Optional<NodeFailure> failure = node.failure(); failure.isPresent(); failure = node.failure()) {
            if (failure.get().isPermanent()) {
                throw startException(failure.get());
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
    }

    private static NodeStartException startException(NodeFailure failure) {
        if (failure.cause() instanceof NodeStartException ofRestart) {
            return ofRestart;
        }
        return LinkageProblem.in(failure.cause())
                .map(LinkageProblem::toStartException)
                .orElseGet(() -> new NodeStartException(
                        NodeStartException.Kind.UNEXPECTED_ERROR,
                        failure.problem(),
                        failure.remedy(),
                        failure.cause()));
    }
}
