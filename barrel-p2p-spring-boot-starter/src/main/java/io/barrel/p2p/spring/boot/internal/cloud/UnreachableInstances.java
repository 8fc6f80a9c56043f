package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.wire.NodeId;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.http.HttpConnectTimeoutException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.LoadBalancerLifecycle;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.Response;

/**
 * Members whose web endpoints should not be called now, because they are suspected or because the load balancer of this
 * application could not connect to them shortly before. So a killed instance causes few failed requests, although the
 * cluster takes some seconds to mark it dead. Any thread may call it; the failures are in a concurrent map.
 *
 * <p>The discovery client omits them, because the load balancer has no extension point for that.
 */
public final class UnreachableInstances
        implements Predicate<NodeId>, LoadBalancerLifecycle<Object, Object, ServiceInstance> {

    /** Longer than the cluster takes by default to mark a member dead. */
    static final long AVOIDED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** More than usually fail at once. Beyond this number the failures recorded so far are forgotten. */
    private static final int MAX_ENTRIES = 1_024;

    private final Supplier<Roster> roster;
    private final LongSupplier nanos;
    private final Map<NodeId, Long> failedAt = new ConcurrentHashMap<>();

    /**
     * Starts without recorded failures.
     *
     * @param roster resolved when an instance is checked
     */
    public UnreachableInstances(Supplier<Roster> roster) {
        this(roster, System::nanoTime);
    }

    UnreachableInstances(Supplier<Roster> roster, LongSupplier nanos) {
        this.roster = roster;
        this.nanos = nanos;
    }

    @Override
    public boolean test(NodeId node) {
        Long failed = failedAt.get(node);
        if (failed != null) {
            if (nanos.getAsLong() - failed < AVOIDED_NANOS) {
                return true;
            }
            failedAt.remove(node, failed);
        }
        Roster members = roster.get();
        return members.count(MemberStatus.SUSPECT) > 0
                && members.member(node)
                        .map(Member::status)
                        .filter(MemberStatus.SUSPECT::equals)
                        .isPresent();
    }

    @Override
    public void onStart(Request<Object> request) {}

    @Override
    public void onStartRequest(Request<Object> request, Response<ServiceInstance> response) {}

    @Override
    public void onComplete(CompletionContext<Object, ServiceInstance, Object> completion) {
        Response<ServiceInstance> chosen = completion.getLoadBalancerResponse();
        if (chosen == null || !(chosen.getServer() instanceof P2pServiceInstance instance)) {
            return;
        }
        if (completion.status() == CompletionContext.Status.SUCCESS) {
            failedAt.remove(instance.getNode());
        } else if (isNotConnected(completion.getThrowable())) {
            if (failedAt.size() >= MAX_ENTRIES) {
                failedAt.clear();
            }
            failedAt.put(instance.getNode(), nanos.getAsLong());
        }
    }

    private static boolean isNotConnected(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof HttpConnectTimeoutException) {
                return true;
            }
        }
        return false;
    }
}
