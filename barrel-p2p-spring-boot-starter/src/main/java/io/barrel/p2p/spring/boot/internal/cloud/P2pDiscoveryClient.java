package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.spring.boot.internal.cloud.RegistryAnswers.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.util.CollectionUtils;

/** Finds the members' web endpoints. Any thread; it waits only for the clients that it yields to. */
public final class P2pDiscoveryClient implements DiscoveryClient {

    private final WebInstances instances;
    private final int order;
    private final List<DiscoveryClient> preferred;
    private final RegistryAnswers answers;

    /** Creates a client with the given order among the application's discovery clients. */
    public P2pDiscoveryClient(WebInstances instances, int order) {
        this(instances, order, List.of(), new RegistryAnswers(System::nanoTime));
    }

    private P2pDiscoveryClient(
            WebInstances instances, int order, List<DiscoveryClient> preferred, RegistryAnswers answers) {
        this.instances = instances;
        this.order = order;
        this.preferred = preferred;
        this.answers = answers;
    }

    /** A client that returns the instances of the first of those clients that knows a name of the cluster too. */
    P2pDiscoveryClient yieldingTo(List<DiscoveryClient> others, RegistryAnswers theirAnswers) {
        return new P2pDiscoveryClient(instances, order, others, theirAnswers);
    }

    @Override
    public String description() {
        return "Barrel P2P Discovery Client";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        List<ServiceInstance> members = List.copyOf(instances.of(serviceId));
        if (members.isEmpty() || preferred.isEmpty()) {
            return members;
        }
        List<ServiceInstance> listed = await(answers.replyFor(serviceId, () -> listedByOthers(serviceId)));
        // Calls share an answer, and a caller may sort the list that it gets.
        return listed.isEmpty() ? members : new ArrayList<>(listed);
    }

    private static List<ServiceInstance> await(Reply reply) {
        try {
            return reply.listed().get(reply.patience().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            // The question stays open, and its answer counts for later calls.
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        } catch (ExecutionException e) {
            throw new IllegalStateException("A question always completes normally", e);
        }
    }

    private List<ServiceInstance> listedByOthers(String serviceId) {
        for (DiscoveryClient other : preferred) {
            List<ServiceInstance> listed = ApplicationCode.call(() -> other.getInstances(serviceId), failure -> {
                RegistryQuestion.logFailure(other.description(), serviceId, failure);
                return List.of();
            });
            if (!CollectionUtils.isEmpty(listed)) {
                return listed;
            }
        }
        return List.of();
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
