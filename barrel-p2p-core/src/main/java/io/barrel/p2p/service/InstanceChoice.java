package io.barrel.p2p.service;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Chooses which instance of a service is called. Thread-safe; must not block. */
@FunctionalInterface
public interface InstanceChoice {

    /**
     * Chooses one of the instances.
     *
     * @param instances at least one, in the order of {@link ServiceRegistry#lookup}
     */
    ServiceInstance choose(List<ServiceInstance> instances);

    /** Chooses the instances in turn. */
    static InstanceChoice roundRobin() {
        AtomicInteger next = new AtomicInteger();
        return instances -> instances.get(Math.floorMod(next.getAndIncrement(), instances.size()));
    }
}
