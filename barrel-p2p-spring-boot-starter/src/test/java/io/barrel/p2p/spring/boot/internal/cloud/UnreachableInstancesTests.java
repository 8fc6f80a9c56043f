package io.barrel.p2p.spring.boot.internal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.CompletionContext.Status;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;

class UnreachableInstancesTests {

    private static final Map<String, String> ENDPOINT = Map.of("host", "10.0.0.2", "port", "8080");

    private final Roster roster = mock();
    private final ServiceRegistry registry = mock();
    private long now;
    private final UnreachableInstances unreached = new UnreachableInstances(() -> roster, () -> now);
    private final WebInstances instances = new WebInstances(() -> true, () -> registry, unreached);

    UnreachableInstancesTests() {
        given(registry.lookup("web:orders"))
                .willReturn(List.of(
                        new ServiceInstance("web:orders", MockNode.ACTIVE, ENDPOINT, MockNode.START),
                        new ServiceInstance("web:orders", MockNode.PASSIVE, ENDPOINT, MockNode.START)));
    }

    private static DefaultResponse called() {
        return new DefaultResponse(P2pServiceInstance.of("orders", MockNode.ACTIVE, ENDPOINT));
    }

    private void fails(Throwable failure) {
        unreached.onComplete(new CompletionContext<>(Status.FAILED, failure, new DefaultRequest<>(), called()));
    }

    private void assertCallable(NodeId... nodes) {
        assertThat(instances.of("orders"))
                .extracting(P2pServiceInstance::getNode)
                .containsExactly(nodes);
    }

    @Test
    void instanceThatRefusesConnectionsIsAvoidedForAWhile() {
        fails(new IOException(new ConnectException("refused")));
        assertCallable(MockNode.PASSIVE);

        now += UnreachableInstances.AVOIDED_NANOS;
        assertCallable(MockNode.ACTIVE, MockNode.PASSIVE);
    }

    @Test
    void instanceThatAnswersAgainIsNotAvoidedAnyMore() {
        fails(new ConnectException("refused"));
        unreached.onComplete(new CompletionContext<>(Status.SUCCESS, new DefaultRequest<>(), called()));

        assertCallable(MockNode.ACTIVE, MockNode.PASSIVE);
    }

    @Test
    void slowInstanceIsNotAvoided() {
        fails(new SocketTimeoutException("slow"));

        assertCallable(MockNode.ACTIVE, MockNode.PASSIVE);
    }

    @Test
    void suspectsAreCalledOnlyIfThereIsNobodyElse() {
        given(roster.count(MemberStatus.SUSPECT)).willReturn(1);
        suspect(MockNode.PASSIVE);
        assertCallable(MockNode.ACTIVE);

        suspect(MockNode.ACTIVE);
        assertCallable(MockNode.ACTIVE, MockNode.PASSIVE);
    }

    private void suspect(NodeId node) {
        given(roster.member(node))
                .willReturn(Optional.of(new Member(
                        node,
                        7,
                        MemberStatus.SUSPECT,
                        MockNode.address(2),
                        Map.of(),
                        MockNode.START,
                        null,
                        null,
                        null)));
    }
}
