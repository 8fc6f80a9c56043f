package io.barrel.p2p.internal.state.service;

import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The services that live members offer, as any thread reads them: a list for each service, which is replaced when it
 * changes, so that a lookup costs no more than one map access. The loop writes its concurrent map.
 */
public final class ServiceView {

    private final Comparator<ServiceInstance> order;
    private final Map<String, List<ServiceInstance>> byName = new ConcurrentHashMap<>();

    ServiceView(NodeId self) {
        order = Comparator.<ServiceInstance, Boolean>comparing(
                        instance -> !instance.node().equals(self))
                .thenComparing(ServiceInstance::node);
    }

    /** The members that offer a service: this node first, the others by name. */
    public List<ServiceInstance> lookup(String service) {
        return byName.getOrDefault(service, List.of());
    }

    /** The names of the services that are offered. */
    public Set<String> services() {
        return new TreeSet<>(byName.keySet());
    }

    /** How many services are offered. */
    public int size() {
        return byName.size();
    }

    @Nullable
    ServiceInstance find(String service, NodeId node) {
        for (ServiceInstance instance : lookup(service)) {
            if (instance.node().equals(node)) {
                return instance;
            }
        }
        return null;
    }

    /** Updates what a node offers under a name; null if it does not offer it. */
    void put(String service, NodeId node, @Nullable ServiceInstance updated) {
        List<ServiceInstance> instances = new ArrayList<>(lookup(service));
        instances.removeIf(instance -> instance.node().equals(node));
        if (updated != null) {
            instances.add(updated);
            instances.sort(order);
        }
        if (instances.isEmpty()) {
            byName.remove(service);
        } else {
            byName.put(service, List.copyOf(instances));
        }
    }
}
