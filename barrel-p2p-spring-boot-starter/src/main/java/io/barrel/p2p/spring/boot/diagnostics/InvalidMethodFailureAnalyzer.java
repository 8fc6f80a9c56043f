package io.barrel.p2p.spring.boot.diagnostics;

import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Names the annotated method that cannot be called, and suggests a remedy. */
final class InvalidMethodFailureAnalyzer extends AbstractFailureAnalyzer<InvalidMethodException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, InvalidMethodException cause) {
        return new FailureAnalysis(cause.problem() + ".", cause.remedy(), cause);
    }
}
