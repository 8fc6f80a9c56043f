package io.barrel.p2p.spring.boot.internal.messaging;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.service.LocalServices;
import io.barrel.p2p.internal.state.service.ServiceNames;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.service.ServiceRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A registry whose calls and handlers are observed; a call that is tried with several instances is one observation. */
public final class ObservedServiceRegistry implements ServiceRegistry, LocalServices {

    private final ServiceRegistry services;
    private final MessageObservations observations;

    /** Observes the calls of the given registry. */
    public ObservedServiceRegistry(ServiceRegistry services, ObservationRegistry registry, Problems problems) {
        this.services = services;
        this.observations = new MessageObservations(registry, problems);
    }

    @Override
    public Subscription register(String service, Map<String, String> metadata, MessageHandler handler) {
        return services.register(service, metadata, observations.observed(handler));
    }

    @Override
    public Subscription registerLocally(String service, MessageHandler handler) {
        return services instanceof LocalServices local
                ? local.registerLocally(service, observations.observed(handler))
                : () -> {};
    }

    @Override
    public List<ServiceInstance> lookup(String service) {
        return services.lookup(service);
    }

    @Override
    public Optional<ServiceInstance> whereis(String service) {
        return services.whereis(service);
    }

    @Override
    public Set<String> services() {
        return services.services();
    }

    @Override
    public CompletionStage<ByteBuffer> call(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout) {
        return observed(service, context, traced -> services.call(service, payload, traced, timeout));
    }

    @Override
    public CompletionStage<ByteBuffer> call(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout, InstanceChoice choice) {
        return observed(service, context, traced -> services.call(service, payload, traced, timeout, choice));
    }

    @Override
    public CompletionStage<ByteBuffer> callRepeatable(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout) {
        return observed(service, context, traced -> services.callRepeatable(service, payload, traced, timeout));
    }

    @Override
    public CompletionStage<ByteBuffer> callRepeatable(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout, InstanceChoice choice) {
        return observed(service, context, traced -> services.callRepeatable(service, payload, traced, timeout, choice));
    }

    private CompletionStage<ByteBuffer> observed(
            String service,
            Map<String, String> context,
            Function<Map<String, String>, CompletionStage<ByteBuffer>> call) {
        return observations.request(ServiceNames.address(service), service, context, call);
    }

    @Override
    public CompletionStage<Void> cast(String service, ByteBuffer payload) {
        return cast(service, payload, Map.of());
    }

    @Override
    public CompletionStage<Void> cast(String service, ByteBuffer payload, Map<String, String> context) {
        return observations.send(
                ServiceNames.address(service),
                service,
                context,
                traced -> traced.isEmpty() ? services.cast(service, payload) : services.cast(service, payload, traced));
    }
}
