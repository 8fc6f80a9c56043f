package io.barrel.p2p.spring.boot.internal.cloud;

import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClient;
import org.springframework.core.Ordered;

/**
 * Makes the cluster's discovery clients yield to the others of equal order. In Spring Cloud's composite, they stand
 * before those and ask them: behind a client that fails or hangs, they would never be asked, not even for a name that
 * only the cluster knows.
 */
public final class DiscoveryClientOrder implements BeanPostProcessor, DisposableBean {

    private final List<RegistryAnswers> answers = new CopyOnWriteArrayList<>();

    /** A composite sorts its list in place, so a list of several clients is mutable. */
    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof CompositeDiscoveryClient composite) {
            arrangeBlocking(composite.getDiscoveryClients());
        } else if (bean instanceof ReactiveCompositeDiscoveryClient composite) {
            arrangeReactive(composite.getDiscoveryClients());
        }
        return bean;
    }

    private void arrangeBlocking(List<DiscoveryClient> clients) {
        for (DiscoveryClient client : List.copyOf(clients)) {
            if (client instanceof P2pDiscoveryClient cluster) {
                List<DiscoveryClient> others = othersOfEqualOrder(clients, cluster);
                if (!others.isEmpty()) {
                    clients.set(moveBefore(clients, cluster, others.get(0)), cluster.yieldingTo(others, newAnswers()));
                }
            }
        }
    }

    private void arrangeReactive(List<ReactiveDiscoveryClient> clients) {
        for (ReactiveDiscoveryClient client : List.copyOf(clients)) {
            if (client instanceof P2pReactiveDiscoveryClient cluster) {
                List<ReactiveDiscoveryClient> others = othersOfEqualOrder(clients, cluster);
                if (!others.isEmpty()) {
                    P2pReactiveDiscoveryClient yielding = cluster.yieldingTo(others, newAnswers());
                    int index = moveBefore(clients, cluster, others.get(0));
                    clients.set(index, yielding);
                    clients.subList(index + 1, clients.size()).replaceAll(other -> new HeldBackClient(other, yielding));
                }
            }
        }
    }

    private static <C extends Ordered> List<C> othersOfEqualOrder(List<C> clients, C cluster) {
        return clients.stream()
                .filter(client -> !client.equals(cluster) && client.getOrder() == cluster.getOrder())
                .toList();
    }

    /** Returns the cluster's new index. The list may have a fixed size. */
    private static <C> int moveBefore(List<C> clients, C cluster, C other) {
        int from = clients.indexOf(cluster);
        int to = Math.min(from, clients.indexOf(other));
        Collections.rotate(clients.subList(to, from + 1), 1);
        return to;
    }

    private RegistryAnswers newAnswers() {
        RegistryAnswers created = new RegistryAnswers(System::nanoTime);
        answers.add(created);
        return created;
    }

    @Override
    public void destroy() {
        answers.forEach(RegistryAnswers::interrupt);
    }
}
