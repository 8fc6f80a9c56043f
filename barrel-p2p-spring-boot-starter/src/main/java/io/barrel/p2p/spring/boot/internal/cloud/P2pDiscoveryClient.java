package io.barrel.p2p.spring.boot.internal.cloud;

import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Finds the members' web endpoints. Any thread; never blocks, because every node holds the whole registry. */
public final class P2pDiscoveryClient implements DiscoveryClient {

    private final WebInstances instances;
    private final int order;

    /** Creates a client with the given order among the application's discovery clients. */
    public P2pDiscoveryClient(WebInstances instances, int order) {
        this.instances = instances;
        this.order = order;
    }

    @Override
    public String description() {
        return "Barrel P2P Discovery Client";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        return List.copyOf(instances.of(serviceId));
    }

    @Override
    public List<String> getServices() {
        return instances.applications();
    }

    @Override
    public int getOrder() {
        return order;
    }
}
