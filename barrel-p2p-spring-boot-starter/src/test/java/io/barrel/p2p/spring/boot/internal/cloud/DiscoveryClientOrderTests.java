package io.barrel.p2p.spring.boot.internal.cloud;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.MockNode;
import io.micrometer.context.ContextRegistry;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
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
import org.springframework.context.support.GenericApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Spring Cloud's composites with the cluster's client, which knows {@code orders}, and that of another registry. */
class DiscoveryClientOrderTests {

    private final GenericApplicationContext context = new GenericApplicationContext();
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
        context.registerBean(DiscoveryClientOrder.class);
        context.refresh();
    }

    @AfterEach
    void close() {
        context.close();
    }

    private static Flux<ServiceInstance> listed(String host) {
        return Flux.just(new DefaultServiceInstance("1", "orders", host, 80, false));
    }

    private static ReactiveDiscoveryClient reactiveClient(Flux<ServiceInstance> listed) {
        ReactiveDiscoveryClient client = mock();
        given(client.getInstances(any())).willReturn(listed);
        return client;
    }

    private <T> T arranged(T composite) {
        context.getBean(DiscoveryClientOrder.class).postProcessBeforeInitialization(composite, "composite");
        return composite;
    }

    private ReactiveDiscoveryClient reactive(ReactiveDiscoveryClient... clients) {
        return arranged(new ReactiveCompositeDiscoveryClient(Arrays.asList(clients)));
    }

    /** Looks up the hosts of a name. The bean of the other client may be defined before the cluster's. */
    private Function<String, List<String>> composite(Kind kind, boolean otherFirst, Flux<ServiceInstance> listed) {
        if (kind == Kind.REACTIVE) {
            ReactiveDiscoveryClient cluster = new P2pReactiveDiscoveryClient(instances, 0);
            ReactiveDiscoveryClient other = reactiveClient(listed);
            ReactiveDiscoveryClient composite = otherFirst ? reactive(other, cluster) : reactive(cluster, other);
            return name -> hosts(composite.getInstances(name));
        }
        DiscoveryClient cluster = new P2pDiscoveryClient(instances, 0);
        DiscoveryClient other = mock();
        given(other.getInstances(any())).willAnswer(call -> listed.collectList().block(LONG_AWAIT_TIMEOUT));
        DiscoveryClient composite = arranged(new CompositeDiscoveryClient(
                otherFirst ? Arrays.asList(other, cluster) : Arrays.asList(cluster, other)));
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
    @EnumSource
    void clusterAnswersWhileTheOtherRegistryIsSilentAndItsLateAnswerCounts(Kind kind) {
        Sinks.Empty<Void> silence = Sinks.empty();
        AtomicInteger questions = new AtomicInteger();
        var composite =
                composite(kind, false, silence.asMono().thenMany(listed("late")).doFirst(questions::incrementAndGet));

        var calls = CompletableFuture.supplyAsync(() -> Stream.generate(() -> composite.apply("orders"))
                .limit(20)
                .distinct()
                .toList());
        assertThat(calls).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(List.of(List.of("member")));
        await().atMost(AWAIT_TIMEOUT).until(() -> questions.get() > 0);
        assertThat(questions).hasValue(1);

        silence.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        await().atMost(AWAIT_TIMEOUT).until(() -> composite.apply("orders").equals(List.of("late")));
    }

    @ParameterizedTest
    @CsvSource({"BLOCKING, false", "BLOCKING, true", "REACTIVE, false", "REACTIVE, true"})
    void clusterAnswersIfTheOtherRegistryFailsAfterAWhile(Kind kind, boolean otherFirst) {
        Flux<ServiceInstance> failing =
                Mono.delay(Duration.ofMillis(10)).thenMany(Flux.error(new IllegalStateException("no agent")));

        assertThat(composite(kind, otherFirst, failing).apply("orders")).containsExactly("member");
    }

    @ParameterizedTest
    @EnumSource
    void nameThatTheClusterLacksIsAskedForInEachCallAndOnItsThread(Kind kind) {
        AtomicInteger questions = new AtomicInteger();
        var composite = composite(
                kind, true, Flux.defer(() -> listed(Thread.currentThread().getName() + questions.incrementAndGet())));
        String caller = Thread.currentThread().getName();

        assertThat(composite.apply("prices")).containsExactly(caller + 1);
        assertThat(composite.apply("prices")).containsExactly(caller + 2);
    }

    @ParameterizedTest
    @EnumSource
    void questionHasTheCallersClassLoaderAndRegisteredContext(Kind kind) {
        ThreadLocal<String> tenant = new ThreadLocal<>();
        CompletableFuture<List<Object>> seen = new CompletableFuture<>();
        Thread caller = Thread.currentThread();
        ClassLoader own = caller.getContextClassLoader();
        ClassLoader loader = new ClassLoader(own) {};
        var composite = composite(kind, false, Flux.defer(() -> {
            seen.complete(Arrays.asList(Thread.currentThread().getContextClassLoader(), tenant.get()));
            return Flux.empty();
        }));
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", tenant);
        tenant.set("acme");
        caller.setContextClassLoader(loader);
        try {
            assertThat(composite.apply("orders")).containsExactly("member");
            assertThat(seen).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(List.of(loader, "acme"));
        } finally {
            caller.setContextClassLoader(own);
            tenant.remove();
            ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
        }
    }

    @Test
    void silentReactiveClientDoesNotHideOneThatKnowsTheName() {
        ReactiveDiscoveryClient composite = reactive(
                new P2pReactiveDiscoveryClient(instances, 0),
                reactiveClient(Flux.never()),
                reactiveClient(listed("listed")));

        await().atMost(AWAIT_TIMEOUT)
                .until(() -> hosts(composite.getInstances("orders")).equals(List.of("listed")));
    }

    @Test
    void closingTheContextEndsAnOpenQuestion() {
        CompletableFuture<Thread> asking = new CompletableFuture<>();
        Flux<ServiceInstance> silent =
                Flux.<ServiceInstance>never().doFirst(() -> asking.complete(Thread.currentThread()));
        reactive(new P2pReactiveDiscoveryClient(instances, 0), reactiveClient(silent))
                .getInstances("orders")
                .subscribe()
                .dispose();
        assertThat(asking).succeedsWithin(AWAIT_TIMEOUT);

        context.close();

        await().atMost(AWAIT_TIMEOUT).until(() -> !asking.join().isAlive());
    }
}
