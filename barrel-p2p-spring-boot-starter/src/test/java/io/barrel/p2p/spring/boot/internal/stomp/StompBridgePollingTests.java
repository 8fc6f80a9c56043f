package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.base.problem.FailureReporter;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.service.ServiceInstance;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.wire.NodeId;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;

/** The bridge's poller and its handler both look up the instances. */
class StompBridgePollingTests {

    private static final String SERVICE = "stomp:chat";

    private final MockNode mock = MockNode.in(NodeState.JOINED);
    private final List<ServiceInstance> instances = new CopyOnWriteArrayList<>(List.of(instance(MockNode.SELF)));
    private final ClusterUserRegistry users = new ClusterUserRegistry(new DefaultSimpUserRegistry());

    @Test
    void usersOfANewInstanceSurviveAPollThatBeganBeforeItAppeared() {
        StompBridge bridge = bridge();
        Fields ada = new Fields().add("ada").add("session").add(new Fields());
        Message request = new Message(
                MockNode.ACTIVE,
                "users:" + SERVICE,
                new Fields().add("epoch").add(ada).toBuffer(),
                Map.of(),
                true);
        try {
            synchronized (users.replication) {
                bridge.start();
                await().atMost(AWAIT_TIMEOUT).until(this::isPollerBlocked);
                instances.add(instance(MockNode.ACTIVE));
                mock.deliver(request);
                assertThat(users.getUser("ada")).isNotNull();
            }
            await().atMost(AWAIT_TIMEOUT).until(() -> !isPollerBlocked());

            synchronized (users.replication) {
                assertThat(users.getUser("ada")).as("after the poll").isNotNull();
            }
        } finally {
            bridge.stop();
        }
    }

    private boolean isPollerBlocked() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .flatMap(thread -> Stream.ofNullable(thread.getLockInfo()))
                .anyMatch(lock -> lock.getIdentityHashCode() == System.identityHashCode(users.replication));
    }

    private StompBridge bridge() {
        FailureReporter failures = mock(RETURNS_MOCKS);
        given(mock.node.failures()).willReturn(failures);
        given(mock.node.scope()).willReturn(Scope.of("chat", null));
        given(mock.services.registry.lookup(SERVICE)).willAnswer(call -> List.copyOf(instances));
        given(mock.messaging.request(eq(MockNode.ACTIVE), any(), any(), any(Duration.class)))
                .willReturn(new CompletableFuture<>());
        ApplicationContext beans = mock();
        given(beans.getBean(BarrelP2p.class)).willReturn(mock.node);
        return new StompBridge(beans, mock(SimpleBrokerMessageHandler.class), users, List.of(), 0);
    }

    private static ServiceInstance instance(NodeId node) {
        return new ServiceInstance(SERVICE, node, Map.of(), MockNode.START);
    }
}
