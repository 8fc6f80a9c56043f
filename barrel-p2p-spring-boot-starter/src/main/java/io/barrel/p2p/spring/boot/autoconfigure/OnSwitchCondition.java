package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.support.FixedSwitch;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Evaluates {@link ConditionalOnSwitch}. */
final class OnSwitchCondition extends SpringBootCondition {

    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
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
