package io.barrel.p2p.spring.boot.internal.cloud;

import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;

/**
 * Makes the cluster's discovery clients yield to the others of lower or equal order. In Spring Cloud's composite, they
 * stand first and ask those: behind a client that fails, they would never be asked, not even for a name that only the
 * cluster knows.
 */
public final class DiscoveryClientOrder implements BeanPostProcessor {

    /** A composite sorts its list in place, so a list of several clients is mutable. It may have a fixed size. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof CompositeDiscoveryClient composite) {
            putFirst(composite.getDiscoveryClients(), P2pDiscoveryClient.class, P2pDiscoveryClient::beside);
        } else if (bean instanceof ReactiveCompositeDiscoveryClient composite) {
            List<ReactiveDiscoveryClient> clients = composite.getDiscoveryClients();
            if (putFirst(clients, P2pReactiveDiscoveryClient.class, P2pReactiveDiscoveryClient::beside)) {
                clients.subList(1, clients.size()).replaceAll(HeldBackClient::new);
            }
        }
        return bean;
    }

    /** Returns whether the list has the cluster's client and others. */
    private static <C, P extends C> boolean putFirst(List<C> clients, Class<P> type, BiFunction<P, List<C>, C> beside) {
        int index = clients.stream().map(type::isInstance).toList().indexOf(true);
        if (index < 0 || clients.size() == 1) {
            return false;
        }
        Collections.rotate(clients.subList(0, index + 1), 1);
        clients.set(0, beside.apply(type.cast(clients.get(0)), List.copyOf(clients.subList(1, clients.size()))));
        return true;
    }
}
