package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.MergedAutoConfiguration;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Keeps the other capabilities if an application excludes one by the name of its former auto-configuration. Spring Boot
 * replaces that name, and so excludes the whole of {@link P2pCapabilitiesAutoConfiguration}.
 */
@MergedAutoConfiguration
@Conditional(P2pPartialExclusionAutoConfiguration.OnExclusion.class)
public final class P2pPartialExclusionAutoConfiguration {

    static final class OnExclusion implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return ConditionEvaluationReport.get(Objects.requireNonNull(context.getBeanFactory()))
                    .getExclusions()
                    .contains(P2pCapabilitiesAutoConfiguration.class.getName());
        }
    }
}
