package io.barrel.p2p.spring.boot.internal.support;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** The condition of {@link MovedFrom}. */
final class MovedFromCondition extends SpringBootCondition implements ConfigurationCondition {

    private static final String STARTER = "io.barrel.p2p.spring.boot.";
    private static final String MERGED = STARTER + "autoconfigure.P2pCapabilitiesAutoConfiguration";
    private static final String PARTIAL = STARTER + "autoconfigure.P2pPartialExclusionAutoConfiguration";

    /** All importers and all configuration classes of the application are known only then. */
    @Override
    public ConfigurationPhase getConfigurationPhase() {
        return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        String name = STARTER + metadata.getAnnotations().get(MovedFrom.class).getString("value");
        ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
        Set<String> importers = MergedAutoConfiguration.Selector.importers(beans);
        if (importers.contains(MERGED) || importers.contains(name) || importers.contains(PARTIAL)) {
            Set<String> exclusions = exclusions(beans, context.getEnvironment());
            return exclusions.contains(name) || exclusions.contains(MERGED)
                    ? ConditionOutcome.noMatch(name + " is excluded")
                    : ConditionOutcome.match(name + " is not excluded");
        }
        return ConditionOutcome.noMatch(name + " is not imported");
    }

    /**
     * The exclusions as the application wrote them. Spring Boot's report has those of {@code @ImportAutoConfiguration}
     * so, but the others only after their replacement, which is the same for all former names.
     */
    private static Set<String> exclusions(ConfigurableListableBeanFactory beans, Environment environment) {
        Set<String> names = new HashSet<>(ConditionEvaluationReport.get(beans).getExclusions());
        if (names.remove(MERGED)) {
            Binder.get(environment)
                    .bind("spring.autoconfigure.exclude", String[].class)
                    .ifBound(excluded -> names.addAll(List.of(excluded)));
            for (String bean : beans.getBeanDefinitionNames()) {
                if (beans.getBeanDefinition(bean) instanceof AnnotatedBeanDefinition definition) {
                    MergedAnnotations annotations = definition.getMetadata().getAnnotations();
                    annotations.stream(EnableAutoConfiguration.class).forEach(enable -> {
                        names.addAll(List.of(enable.getStringArray("exclude")));
                        names.addAll(List.of(enable.getStringArray("excludeName")));
                    });
                    annotations.stream(ImportAutoConfiguration.class)
                            .forEach(imports -> names.addAll(List.of(imports.getStringArray("exclude"))));
                }
            }
        }
        return names;
    }
}
