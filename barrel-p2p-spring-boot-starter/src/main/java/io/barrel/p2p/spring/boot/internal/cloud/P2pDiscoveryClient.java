package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.util.CollectionUtils;

/** Finds the members' web endpoints. Any thread; it blocks only in the clients that it yields to. */
public final class P2pDiscoveryClient implements DiscoveryClient {

    private final WebInstances instances;
    private final int order;
    private final List<DiscoveryClient> preferred;
    private final RegistryFailures failures = new RegistryFailures();

    /** Creates a client with the given order among the application's discovery clients. */
    public P2pDiscoveryClient(WebInstances instances, int order) {
        this(instances, order, List.of());
    }

    private P2pDiscoveryClient(WebInstances instances, int order, List<DiscoveryClient> preferred) {
        this.instances = instances;
        this.order = order;
        this.preferred = preferred;
    }

    /** A client that first asks those of lower or equal order for a name of the cluster. */
    P2pDiscoveryClient beside(List<DiscoveryClient> others) {
        return new P2pDiscoveryClient(
                instances,
                order,
                others.stream().filter(other -> other.getOrder() <= order).toList());
    }

    @Override
    public String description() {
        return "Barrel P2P Discovery Client";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        if (instances.of(serviceId).isEmpty()) {
            return List.of();
        }
        for (DiscoveryClient other : preferred) {
            List<ServiceInstance> listed = ApplicationCode.call(() -> other.getInstances(serviceId), failure -> {
                failures.log(other.getClass(), serviceId, failure);
                return List.of();
            });
            if (!CollectionUtils.isEmpty(listed)) {
                return listed;
            }
        }
        // Read again, because the others may have taken long.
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
