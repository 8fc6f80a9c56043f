package io.barrel.p2p.spring.boot.internal.cloud;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.MockNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Spring Cloud's composites with the cluster's client, which knows {@code orders}, and that of another registry. */
class DiscoveryClientOrderTests {

    private static final Mono<Long> DELAY = Mono.delay(Duration.ofMillis(10));

    private final ServiceRegistry registry = mock();
    private final WebInstances instances = new WebInstances(() -> true, () -> registry, node -> false);

    enum Kind {
        BLOCKING,
        REACTIVE
    }

    DiscoveryClientOrderTests() {
        given(registry.lookup("web:orders"))
                .willReturn(List.of(new io.barrel.p2p.service.ServiceInstance(
                        "web:orders", MockNode.ACTIVE, Map.of("host", "member", "port", "80"), MockNode.START)));
    }

    private static Flux<ServiceInstance> listed(String host) {
        return Flux.just(new DefaultServiceInstance("1", "orders", host, 80, false));
    }

    private static ReactiveDiscoveryClient reactiveClient(int order, Supplier<Flux<ServiceInstance>> answer) {
        ReactiveDiscoveryClient client = mock();
        given(client.getOrder()).willReturn(order);
        given(client.getInstances(any())).willAnswer(call -> answer.get());
        return client;
    }

    private static <T> T arranged(T composite) {
        new DiscoveryClientOrder().postProcessBeforeInitialization(composite, "composite");
        return composite;
    }

    private static ReactiveDiscoveryClient reactive(ReactiveDiscoveryClient... clients) {
        return arranged(new ReactiveCompositeDiscoveryClient(Arrays.asList(clients)));
    }

    /** Looks up the hosts of a name. The cluster's client has the order 0. */
    private Function<String, List<String>> composite(Kind kind, int order, Supplier<Flux<ServiceInstance>> answer) {
        if (kind == Kind.REACTIVE) {
            var composite = reactive(reactiveClient(order, answer), new P2pReactiveDiscoveryClient(instances, 0));
            return name -> hosts(composite.getInstances(name));
        }
        DiscoveryClient other = mock();
        given(other.getOrder()).willReturn(order);
        given(other.getInstances(any()))
                .willAnswer(call -> answer.get().collectList().block(AWAIT_TIMEOUT));
        var composite =
                arranged(new CompositeDiscoveryClient(Arrays.asList(other, new P2pDiscoveryClient(instances, 0))));
        return name -> hosts(Flux.fromIterable(composite.getInstances(name)));
    }

    private static List<String> hosts(Flux<ServiceInstance> instances) {
        return instances
                .map(ServiceInstance::getHost)
                .timeout(AWAIT_TIMEOUT)
                .toStream()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"BLOCKING, orders", "BLOCKING, prices", "REACTIVE, orders", "REACTIVE, prices"})
    void eachCallAsksTheOtherRegistryOnceOnItsOwnThread(Kind kind, String name) {
        ThreadLocal<String> tenant = new ThreadLocal<>();
        AtomicInteger questions = new AtomicInteger();
        var composite = composite(kind, 0, () -> listed(tenant.get() + questions.incrementAndGet()));

        tenant.set("acme");
        assertThat(composite.apply(name)).containsExactly("acme1");
        tenant.set("globex");
        assertThat(composite.apply(name)).containsExactly("globex2");
    }

    @ParameterizedTest
    @EnumSource
    void missOfOneCallerDoesNotCountForTheNext(Kind kind) {
        AtomicInteger questions = new AtomicInteger();
        var composite = composite(kind, 0, () -> questions.incrementAndGet() == 1 ? Flux.empty() : listed("listed"));

        assertThat(composite.apply("orders")).containsExactly("member");
        assertThat(composite.apply("orders")).containsExactly("listed");
    }

    @ParameterizedTest
    @CsvSource({"BLOCKING, -1", "BLOCKING, 0", "BLOCKING, 1", "REACTIVE, -1", "REACTIVE, 0", "REACTIVE, 1"})
    void registryThatThrowsFailsOnlyNamesThatTheClusterLacks(Kind kind, int order) {
        IllegalStateException failure = new IllegalStateException("no agent");
        Supplier<Flux<ServiceInstance>> atOnce = () -> {
            throw failure;
        };
        Supplier<Flux<ServiceInstance>> later = () -> DELAY.thenMany(Flux.error(failure));

        for (var answer : List.of(atOnce, later)) {
            var composite = composite(kind, order, answer);
            assertThat(composite.apply("orders")).containsExactly("member");
            assertThatThrownBy(() -> composite.apply("prices")).isSameAs(failure);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "BLOCKING, -1, listed", "BLOCKING, 0, listed", "BLOCKING, 1, member",
        "REACTIVE, -1, listed", "REACTIVE, 0, listed", "REACTIVE, 1, member"
    })
    void slowRegistryComesFirstUnlessItsOrderIsHigher(Kind kind, int order, String host) {
        var composite = composite(kind, order, () -> DELAY.thenMany(listed("listed")));

        assertThat(composite.apply("orders")).containsExactly(host);
    }

    @Test
    void silentReactiveClientDoesNotHideOneThatKnowsTheName() {
        ReactiveDiscoveryClient composite = reactive(
                new P2pReactiveDiscoveryClient(instances, 0),
                reactiveClient(0, Flux::never),
                reactiveClient(0, () -> listed("listed")));

        assertThat(hosts(composite.getInstances("orders"))).containsExactly("listed");
    }
}
