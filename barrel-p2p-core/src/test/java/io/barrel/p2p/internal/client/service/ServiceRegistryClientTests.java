package io.barrel.p2p.internal.client.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.client.RacingNode;
import io.barrel.p2p.internal.client.ServicePort;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.service.ServiceCommand;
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

    private static ServiceRegistryClient of(ServicePort node) {
        return new ServiceRegistryClient(
                () -> Optional.of(node),
                failing(Messaging.class),
                new HandlerRegistry(),
                new SplittableRandom(1),
                new NotRunning(LoggerFactory.getLogger(ServiceRegistryClientTests.class), Optional::empty),
                System::nanoTime,
                task -> task,
                new FailureReporter(new Problems(() -> 0)));
    }

    @Test
    void serviceThatTheNodeDoesNotTakeIsLogged() {
        ServiceRegistry services = of(failing(ServicePort.class));
        try (LogCapture log = new LogCapture("io.barrel.p2p.service.ServiceRegistryClient")) {
            services.register("prices", Map.of(), MessageHandler.consuming(message -> {}));

            assertThat(log.warnings()).containsExactly("The service prices is not offered: too many changes");
        }
    }

    @Test
    void serviceThatIsClosedWhileTheNodeStartsIsWithdrawn() {
        RacingNode node = new RacingNode();
        ServiceRegistryClient services = of((ServicePort) Proxy.newProxyInstance(
                ServicePort.class.getClassLoader(),
                new Class<?>[] {ServicePort.class},
                (proxy, submit, arguments) -> node.submit((StateCommand) arguments[0])));
        Subscription service = services.register("prices", Map.of(), MessageHandler.consuming(message -> {}));

        node.race(ServiceCommand.Offer.class, services::onStarted, service::close);

        assertThat(node.commands).last().isInstanceOf(ServiceCommand.Withdraw.class);
    }
}
