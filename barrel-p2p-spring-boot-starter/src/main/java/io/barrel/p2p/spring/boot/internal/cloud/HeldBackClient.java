package io.barrel.p2p.spring.boot.internal.cloud;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A client behind the cluster's in the reactive composite. That composite subscribes to its next client while one is
 * still waiting, and takes the first instance or error of any. So the cluster's client asks this one instead.
 */
record HeldBackClient(ReactiveDiscoveryClient client) implements ReactiveDiscoveryClient {

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return Flux.empty();
    }

    @Override
    public Flux<String> getServices() {
        return client.getServices();
    }

    @Override
    public Mono<Void> reactiveProbe() {
        return client.reactiveProbe();
    }

    @Override
    public String description() {
        return client.description();
    }

    @Override
    public int getOrder() {
        return client.getOrder();
    }
}
