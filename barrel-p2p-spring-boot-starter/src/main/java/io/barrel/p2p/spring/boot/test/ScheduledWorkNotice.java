package io.barrel.p2p.spring.boot.test;

import io.barrel.p2p.spring.boot.internal.lifecycle.ScheduledWork;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/** Says that a test's context runs jobs. Unlike {@code @Scheduled} methods, they need no {@code @EnableScheduling}. */
record ScheduledWorkNotice(ApplicationContext context) implements ApplicationListener<ContextRefreshedEvent> {

    private static final Logger logger = LoggerFactory.getLogger(ScheduledWorkNotice.class);

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        if (!event.getApplicationContext().equals(context)) {
            return;
        }
        List<String> names = context.getBeansOfType(ScheduledWork.class, false, false).values().stream()
                .flatMap(work -> work.names().stream())
                .toList();
        if (!names.isEmpty() && ScheduledWork.isEnabled(context.getEnvironment())) {
            logger.atInfo().log(
                    "This test runs jobs and reminder listeners in the background: {}. Set {}=false to turn them off",
                    String.join(", ", names),
                    ScheduledWork.SWITCH);
        }
    }
}
