package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.commons.publisher.CloudFlux;
import reactor.core.publisher.Flux;

/** The reactive variant of {@link P2pDiscoveryClient}: looks up instances when it is subscribed to. */
public final class P2pReactiveDiscoveryClient implements ReactiveDiscoveryClient {

    private final WebInstances instances;
    private final int order;
    private final List<ReactiveDiscoveryClient> others;
    private final RegistryFailures failures = new RegistryFailures();

    private record Answer(ReactiveDiscoveryClient client, Flux<ServiceInstance> instances) {}

    /** Creates a client with the given order among the application's discovery clients. */
    public P2pReactiveDiscoveryClient(WebInstances instances, int order) {
        this(instances, order, List.of());
    }

    private P2pReactiveDiscoveryClient(WebInstances instances, int order, List<ReactiveDiscoveryClient> others) {
        this.instances = instances;
        this.order = order;
        this.others = others;
    }

    /** A client that answers for those too. For a name of the cluster, it waits for those of lower or equal order. */
    P2pReactiveDiscoveryClient beside(List<ReactiveDiscoveryClient> clients) {
        return new P2pReactiveDiscoveryClient(instances, order, clients);
    }

    @Override
    public String description() {
        return "Barrel P2P Reactive Discovery Client";
    }

    /** As in the reactive composite, the others are called on this thread, and the first that emits instances wins. */
    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        List<Answer> answers = others.stream()
                .map(other -> new Answer(other, ApplicationCode.call(() -> other.getInstances(serviceId), Flux::error)))
                .toList();
        return Flux.defer(() -> instances.of(serviceId).isEmpty()
                ? CloudFlux.firstNonEmpty(
                        answers.stream().map(Answer::instances).toList())
                : preferred(answers, serviceId)
                        .switchIfEmpty(Flux.defer(() -> Flux.fromIterable(instances.of(serviceId)))));
    }

    private Flux<ServiceInstance> preferred(List<Answer> answers, String serviceId) {
        return Flux.fromIterable(answers)
                .filter(answer -> answer.client().getOrder() <= order)
                .flatMap(answer -> answer.instances()
                        .collectList()
                        .doOnError(failure -> failures.log(answer.client().getClass(), serviceId, failure))
                        .onErrorComplete())
                .filter(listed -> !listed.isEmpty())
                .next()
                .flatMapIterable(listed -> listed);
    }

    @Override
    public Flux<String> getServices() {
        return Flux.defer(() -> Flux.fromIterable(instances.applications()));
    }

    @Override
    public int getOrder() {
        return order;
    }
}
