package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.internal.base.concurrent.Throwables;
import io.barrel.p2p.spring.boot.internal.cloud.RegistryAnswers.Reply;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The reactive variant of {@link P2pDiscoveryClient}: looks up instances when it is subscribed to. */
public final class P2pReactiveDiscoveryClient implements ReactiveDiscoveryClient {

    private final WebInstances instances;
    private final int order;
    private final List<ReactiveDiscoveryClient> preferred;
    private final RegistryAnswers answers;

    /** Creates a client with the given order among the application's discovery clients. */
    public P2pReactiveDiscoveryClient(WebInstances instances, int order) {
        this(instances, order, List.of(), new RegistryAnswers(System::nanoTime));
    }

    private P2pReactiveDiscoveryClient(
            WebInstances instances, int order, List<ReactiveDiscoveryClient> preferred, RegistryAnswers answers) {
        this.instances = instances;
        this.order = order;
        this.preferred = preferred;
        this.answers = answers;
    }

    /** A client that returns the instances of the first of those clients that knows a name of the cluster too. */
    P2pReactiveDiscoveryClient yieldingTo(List<ReactiveDiscoveryClient> others, RegistryAnswers theirAnswers) {
        return new P2pReactiveDiscoveryClient(instances, order, others, theirAnswers);
    }

    @Override
    public String description() {
        return "Barrel P2P Reactive Discovery Client";
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return instancesOr(serviceId, Flux::empty);
    }

    /** The instances of a name of the cluster, or the fallback for any other name. */
    Flux<ServiceInstance> instancesOr(String serviceId, Supplier<Flux<ServiceInstance>> fallback) {
        return Flux.defer(() -> {
            List<ServiceInstance> members = List.copyOf(instances.of(serviceId));
            if (members.isEmpty()) {
                return fallback.get();
            }
            if (preferred.isEmpty()) {
                return Flux.fromIterable(members);
            }
            return await(answers.replyFor(serviceId, () -> listedByOthers(serviceId)))
                    .flatMapIterable(listed -> listed.isEmpty() ? members : listed);
        });
    }

    private static Mono<List<ServiceInstance>> await(Reply reply) {
        Mono<List<ServiceInstance>> listed = Mono.fromFuture(reply.listed());
        return reply.listed().isDone() ? listed : listed.timeout(reply.patience(), Mono.just(List.of()));
    }

    /** As in the reactive composite, the first client that emits instances wins. Blocks the question's thread. */
    private List<ServiceInstance> listedByOthers(String serviceId) {
        List<ServiceInstance> first = Flux.fromIterable(preferred)
                .flatMap(other -> Flux.defer(() -> other.getInstances(serviceId))
                        .collectList()
                        .doOnError(failure -> RegistryQuestion.logFailure(
                                other.description(), serviceId, Throwables.printable(failure)))
                        .onErrorComplete())
                .filter(listed -> !listed.isEmpty())
                .blockFirst();
        return Objects.requireNonNullElse(first, List.of());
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
