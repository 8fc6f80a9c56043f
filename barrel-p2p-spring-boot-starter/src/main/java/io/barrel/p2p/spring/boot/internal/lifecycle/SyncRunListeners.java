package io.barrel.p2p.spring.boot.internal.lifecycle;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.Order;

/** Where {@code SpringApplication} waits at the {@link ReadinessGate}. Spring Boot's events have the order 0. */
final class SyncRunListeners {

    private SyncRunListeners() {}

    /** After the application is published as live, so that a long synchronization does not fail a liveness probe. */
    @Order(1)
    static final class BeforeRunners implements SpringApplicationRunListener {

        private final LazyApiUsers lazyBeans = new LazyApiUsers();

        /** Spring Boot adds its post-processor for lazy initialization after this call, so that one runs later. */
        @Override
        public void contextPrepared(ConfigurableApplicationContext context) {
            context.addBeanFactoryPostProcessor(lazyBeans);
        }

        @Override
        public void started(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
            if (context.isActive()) {
                context.getBeanProvider(ReadinessGate.class)
                        .ifUnique(gate -> gate.beforeRunners(context, lazyBeans.in(context.getBeanFactory())));
            }
        }
    }

    /** Before {@code ApplicationReadyEvent} and the readiness state are published. */
    @Order(-1)
    static final class BeforeReady implements SpringApplicationRunListener {

        @Override
        public void ready(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
            if (context.isActive()) {
                context.getBeanProvider(ReadinessGate.class).ifUnique(gate -> gate.beforeReady(context));
            }
        }
    }

    /** After the readiness state is published. */
    @Order(1)
    static final class AfterReady implements SpringApplicationRunListener {

        @Override
        public void ready(ConfigurableApplicationContext context, @Nullable Duration timeTaken) {
            if (context.isActive()) {
                context.getBeanProvider(ReadinessGate.class).ifUnique(ReadinessGate::afterReady);
            }
        }
    }
}
