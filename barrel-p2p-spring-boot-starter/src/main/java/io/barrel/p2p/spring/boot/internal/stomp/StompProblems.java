package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.p2p.internal.base.problem.ProblemCode.CALLS_FAILING;
import static io.barrel.p2p.internal.base.problem.ProblemCode.GUARANTEE_WEAKENED;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.base.problem.FailureReporter.Kind;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.LogSafeText;
import org.jspecify.annotations.Nullable;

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
        String latest = what + " did not reach other instances, because " + reason;
        problems.record(CALLS_FAILING, subject, count -> CALLS_FAILING.warning(subject, failed(count, latest), fix));
    }

    private static String failed(long count, String latest) {
        return Problem.count(count, "failed STOMP message") + " so far. " + LogSafeText.of(latest) + ".";
    }

    void onHeaderStays(String name, @Nullable String type) {
        String fix = "Use text, a number, a boolean, an enum or a collection of those.";
        onHeader(LogSafeText.of(name), "is missing on other instances, because it holds a " + type, fix);
    }

    void onHeaderUnknown(String name) {
        String fix = "Run the same release of the application on all instances.";
        onHeader(LogSafeText.of(name), "has arrived as text, because this instance lacks its enum constant", fix);
    }

    private void onHeader(String name, String cause, String fix) {
        problems.record(GUARANTEE_WEAKENED.warning(
                "stomp-header:" + name, "The STOMP header " + name + " " + cause + ".", fix));
    }

    void onSocketsUnknown() {
        problems.raise(GUARANTEE_WEAKENED.warning(
                "stomp-sessions",
                "STOMP sessions cannot be closed, because the broker's configuration ignores WebSocketMessageBrokerConfigurer beans.",
                "Use @EnableWebSocketMessageBroker, or extend DelegatingWebSocketMessageBrokerConfiguration."));
    }
}
