package io.barrel.p2p.spring.boot.diagnostics;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.ApplicationContextException;

/** Names the bean that called the cluster before the node had started, which made the start fail. */
final class CallWhileBeansAreMadeFailureAnalyzer extends AbstractFailureAnalyzer<Throwable> {

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, Throwable cause) {
        String caller = "The application calls the cluster before its node has started.";
        Throwable tooEarly = null;
        for (Throwable next = rootFailure; next != null; next = next.getCause()) {
            if (next instanceof BeanCreationException creationFailure) {
                caller =
                        "The bean '" + creationFailure.getBeanName() + "' calls the cluster while it is being created.";
            } else if (next instanceof ApplicationContextException) {
                caller = next.getMessage() + ": it calls the cluster before its node has started.";
            } else if (isTooEarly(next)) {
                tooEarly = next;
            }
        }
        return tooEarly == null
                ? null
                : new FailureAnalysis(
                        caller + " " + tooEarly.getMessage() + ".",
                        "Move the call out of constructors, @PostConstruct, afterPropertiesSet(), afterSingletonsInstantiated()"
                                + " and the start() of early phases.",
                        tooEarly);
    }

    /**
     * Whether a call failed because the node had not started. All such exceptions have this text, whatever their type.
     */
    private static boolean isTooEarly(Throwable failure) {
        String message = failure.getMessage();
        return message != null && message.startsWith("Cannot ") && message.contains("this node has not started yet");
    }
}
