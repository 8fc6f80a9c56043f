package io.barrel.p2p.internal.client.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.client.ServicePort;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.testsupport.LogCapture;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ServiceRegistryClientTests {

    /** Answers every call with the same failure. */
    private static <T> T failing(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        CompletableFuture.failedFuture(new IllegalStateException("too many changes"))));
    }

    @Test
    void serviceThatTheNodeDoesNotTakeIsLogged() {
        ServicePort node = failing(ServicePort.class);
        ServiceRegistry services = new ServiceRegistryClient(
                () -> Optional.of(node),
                failing(Messaging.class),
                new HandlerRegistry(),
                new SplittableRandom(1),
                new NotRunning(LoggerFactory.getLogger(ServiceRegistryClientTests.class), Optional::empty),
                System::nanoTime,
                task -> task,
                new FailureReporter(new Problems(() -> 0)));
        try (LogCapture log = new LogCapture("io.barrel.p2p.service.ServiceRegistryClient")) {
            services.register("prices", Map.of(), MessageHandler.consuming(message -> {}));

            assertThat(log.warnings()).containsExactly("The service prices is not offered: too many changes");
        }
    }
}
