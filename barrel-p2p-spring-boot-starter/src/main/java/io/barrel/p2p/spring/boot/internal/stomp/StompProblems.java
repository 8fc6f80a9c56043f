package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.p2p.internal.base.problem.ProblemCode.CALLS_FAILING;
import static io.barrel.p2p.internal.base.problem.ProblemCode.GUARANTEE_WEAKENED;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.LogSafeText;

/** The problems of the bridge, in the terms of STOMP. The only class here that uses internal API. Thread-safe. */
final class StompProblems {

    private final Problems problems;
    private final String subject;

    /** Takes over the report of failed messages to that address. */
    StompProblems(BarrelP2p node, String address) {
        this.problems = node.problems();
        this.subject = node.failures().leaveToCaller(Kind.SEND, address);
    }

    /** One such failure is only advice, because an instance may die at any time. */
    void onLost(String what, Object instance) {
        problems.record(CALLS_FAILING, subject, count -> {
            String cause = failed(count, what + " did not reach the clients of " + instance);
            String fix = "Check the load and the network of that instance. It disconnects its clients when it is back.";
            return count > 1 ? CALLS_FAILING.warning(subject, cause, fix) : CALLS_FAILING.advice(subject, cause, fix);
        });
    }

    void onRefused(String what, String reason, String fix) {
        onFailed(what + " did not reach other instances, because " + reason, fix);
    }

    void onUnreadable(String reason) {
        onFailed(
                "A message of another instance was dropped, because " + reason,
                "Run the same release of the application on all instances.");
    }

    private void onFailed(String latest, String fix) {
        problems.record(CALLS_FAILING, subject, count -> CALLS_FAILING.warning(subject, failed(count, latest), fix));
    }

    private static String failed(long count, String latest) {
        return Problem.count(count, "failed STOMP message") + " so far. " + LogSafeText.of(latest) + ".";
    }

    void onSocketsUnknown() {
        problems.raise(GUARANTEE_WEAKENED.warning(
                "stomp-sessions",
                "STOMP sessions cannot be closed, because the broker's configuration ignores WebSocketMessageBrokerConfigurer beans.",
                "Use @EnableWebSocketMessageBroker, or extend DelegatingWebSocketMessageBrokerConfiguration."));
    }
}
