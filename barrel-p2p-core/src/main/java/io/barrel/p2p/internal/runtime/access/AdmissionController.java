package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.EarlyReads;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.security.AdmissionPolicy;
import io.barrel.p2p.security.Candidate;
import io.barrel.p2p.wire.AuthFailure;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates the admission policies for peers off the loop, and delivers the result on it. Confined to the loop, except
 * for the policies, which run on the {@code -admission} threads; an evaluation shares two volatile fields with its
 * thread.
 *
 * <p>Policies get half of the handshake timeout, so that the peer receives {@code rejected} before its own timeout.
 */
public final class AdmissionController {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.access.Admissions");

    private final List<AdmissionPolicy> policies;
    private final long timeoutMillis;
    private final Loop loop;
    private final ExecutorService executor;
    private final Problems problems;

    /**
     * Uses those policies, all of which must admit a peer.
     *
     * @param timeoutMillis how long all of them together may take for one peer
     * @param executor runs policies; bounded
     */
    public AdmissionController(
            List<AdmissionPolicy> policies,
            long timeoutMillis,
            Loop loop,
            ExecutorService executor,
            Problems problems) {
        this.policies = policies;
        this.timeoutMillis = timeoutMillis;
        this.loop = loop;
        this.executor = executor;
        this.problems = problems;
    }

    /**
     * Evaluates the policies for a peer.
     *
     * @param callback called once, at once or later on the loop, with the reason for a refusal, or null
     */
    void evaluate(Candidate candidate, Consumer<@Nullable AuthFailure> callback) {
        if (policies.isEmpty()) {
            callback.accept(null);
            return;
        }
        Evaluation evaluation = new Evaluation(candidate, callback);
        try {
            Future<?> task = executor.submit(evaluation::evaluate);
            evaluation.deadline = loop.schedule(() -> evaluation.expire(task), timeoutMillis);
        } catch (RejectedExecutionException e) {
            report(candidate, "too many peers wait for the admission policies, which are too slow", null);
            callback.accept(AuthFailure.REJECTED);
        }
    }

    private void report(Candidate candidate, String why, @Nullable Throwable thrown) {
        String cause = candidate.node() + " is refused: " + why + ".";
        String fix = "Make the policy answer within " + timeoutMillis + " ms, half of auth.handshake-timeout.";
        Problem problem = thrown == null
                ? ProblemCode.AUTHENTICATION_FAILING.warning("policy_slow", cause, fix)
                : ProblemCode.AUTHENTICATION_FAILING.error("policy_failed", cause, "Repair the policy; see the log.");
        problems.record(problem.causedBy(thrown).withKeys(Map.of("peer", candidate.node())));
    }

    /** The evaluation for one peer, which completes exactly once, whatever the policies do. */
    private final class Evaluation {

        private final Candidate candidate;
        private final Consumer<@Nullable AuthFailure> callback;
        private Loop.@Nullable Cancellable deadline;
        private boolean completed;
        private volatile boolean expired;
        private volatile @Nullable AdmissionPolicy currentPolicy;

        Evaluation(Candidate candidate, Consumer<@Nullable AuthFailure> callback) {
            this.candidate = candidate;
            this.callback = callback;
        }

        /** Off the loop. */
        void evaluate() {
            AuthFailure refusal = policies.stream().allMatch(this::admits) ? null : AuthFailure.REJECTED;
            Tasks.executeOrDrop(loop, () -> complete(refusal));
        }

        private boolean admits(AdmissionPolicy policy) {
            currentPolicy = policy;
            return !expired
                    && ApplicationCode.call(() -> ask(policy), failure -> {
                        // After the timeout, or while the node stops, a policy may throw because it was interrupted.
                        if (expired || executor.isShutdown()) {
                            log.atDebug().setCause(failure).log("The admission policy {} was interrupted", policy);
                        } else {
                            report(candidate, "the admission policy " + policy + " failed", failure);
                        }
                        return false;
                    });
        }

        private boolean ask(AdmissionPolicy policy) {
            boolean admitted = EarlyReads.allowIn(() -> policy.admits(candidate));
            log.atDebug()
                    .addKeyValue("peer", candidate.node())
                    .log("{} {} {}", policy, admitted ? "admits" : "refuses", candidate.node());
            return admitted;
        }

        private void expire(Future<?> task) {
            expired = true;
            task.cancel(true);
            AdmissionPolicy slowPolicy = currentPolicy;
            String why = slowPolicy == null
                    ? "no admission policy was free for it"
                    : "the admission policy " + slowPolicy + " did not answer";
            report(candidate, why, null);
            complete(AuthFailure.REJECTED);
        }

        private void complete(@Nullable AuthFailure refusal) {
            if (completed) {
                return;
            }
            completed = true;
            if (deadline != null) {
                deadline.cancel();
            }
            callback.accept(refusal);
        }
    }
}
