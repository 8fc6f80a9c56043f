package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.spring.boot.internal.method.AnnotatedBeans;
import io.barrel.p2p.spring.boot.internal.support.Switches;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.lock.P2pLock;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.lang.annotation.Annotation;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Warns of the annotations that have no effect, because the application runs no node. */
@AutoConfiguration
@ConditionalOnSwitch(value = Switches.NODE, havingValue = false)
public final class P2pDisabledAutoConfiguration {

    private static final Logger logger = LoggerFactory.getLogger(P2pDisabledAutoConfiguration.class);

    @Bean
    SmartInitializingSingleton p2pDisabledWarning(ConfigurableListableBeanFactory beans) {
        return () -> warn(beans);
    }

    private static void warn(ConfigurableListableBeanFactory beans) {
        String effects = Stream.of(
                        effect(beans, LeaderOnly.class, "runs unguarded on every instance"),
                        effect(beans, P2pLock.class, "takes no lock"),
                        effect(beans, P2pScheduled.class, "never runs"),
                        effect(beans, ReminderListener.class, "gets no reminders"),
                        effect(beans, P2pListener.class, "gets no broadcasts"),
                        effect(beans, P2pHandler.class, "gets no messages"),
                        effect(beans, P2pService.class, "is not offered"))
                .collect(Collectors.joining());
        if (!effects.isEmpty()) {
            logger.atWarn()
                    .log(
                            "This application runs no node, because {} is false. {}Remove that property if you need them: a"
                                    + " node also works alone",
                            Switches.NODE,
                            effects);
        }
    }

    /** A sentence; empty if nothing has the annotation. */
    private static String effect(
            ConfigurableListableBeanFactory beans, Class<? extends Annotation> annotation, String effect) {
        Set<String> members = new AnnotatedBeans(beans, annotation).members();
        return members.isEmpty()
                ? ""
                : "@" + annotation.getSimpleName() + " " + effect + ": " + String.join(", ", members) + ". ";
    }
}
