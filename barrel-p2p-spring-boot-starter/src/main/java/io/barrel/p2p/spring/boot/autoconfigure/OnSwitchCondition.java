package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.FixedSwitch;
import io.barrel.p2p.spring.boot.internal.support.Switches;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.ClassMetadata;

/** Evaluates {@link ConditionalOnSwitch}. */
final class OnSwitchCondition extends SpringBootCondition {

    /** The switches of a node that may turn off their own binding, which would reject an unreadable value. */
    static final List<String> UNBOUND_IF_OFF =
            List.of("barrel.p2p.jdbc.enabled", "barrel.p2p.cloud.enabled", "barrel.p2p.cloud.register");

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        if (metadata instanceof ClassMetadata type
                && type.getClassName().equals(P2pAutoConfiguration.class.getName())) {
            // An invalid switch is logged here, because there will be no node to report it.
            Switches.problem(context.getEnvironment(), Switches.NODE)
                    .ifPresent(problem -> LoggerFactory.getLogger(P2pAutoConfiguration.class)
                            .warn("No node is started: {} {}", problem.cause(), problem.fix()));
        }
        MergedAnnotation<?> condition = metadata.getAnnotations().get(ConditionalOnSwitch.class);
        String[] names = condition.getStringArray("value");
        boolean wanted = condition.getBoolean("havingValue");
        boolean byDefault = condition.getBoolean("byDefault");
        for (String name : names) {
            if (FixedSwitch.read(context.getRegistry(), context.getEnvironment(), name, byDefault) != wanted) {
                return ConditionOutcome.noMatch(name + " is not " + wanted);
            }
        }
        return ConditionOutcome.match(String.join(", ", names) + " is " + wanted);
    }
}
