package io.barrel.p2p.spring.boot.diagnostics;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.internal.support.Switches;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.analyzer.AbstractInjectionFailureAnalyzer;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Explains a bean that is missing because the node is off. Precedes Spring Boot's own analyzer for missing beans. */
@Order(0)
final class NodeIsOffFailureAnalyzer extends AbstractInjectionFailureAnalyzer<NoSuchBeanDefinitionException> {

    private static final String ENABLED = Switches.NODE;
    private static final String PACKAGE = BarrelP2p.class.getPackageName() + ".";

    private final Environment environment;

    NodeIsOffFailureAnalyzer(Environment environment) {
        this.environment = environment;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(
            Throwable rootFailure, NoSuchBeanDefinitionException cause, @Nullable String description) {
        ResolvableType missing = cause.getResolvableType();
        if (missing == null
                || !missing.toClass().getName().startsWith(PACKAGE)
                || Switches.read(environment, ENABLED, true)) {
            return null;
        }
        String type = missing.toClass().getSimpleName();
        return new FailureAnalysis(
                (description == null ? "A bean" : description) + " requires a " + type
                        + ", and this application runs no node: " + ENABLED + " is false."
                        + PropertyOrigin.paragraph(PropertyOrigin.of(ENABLED, environment)),
                "Remove " + ENABLED + "=false, or make the " + type
                        + " optional: inject an ObjectProvider<" + type
                        + "> and call getIfAvailable(), or annotate the bean that requires it with"
                        + " @ConditionalOnBooleanProperty(name = \"" + ENABLED + "\", matchIfMissing = true).",
                cause);
    }
}
