package io.barrel.p2p.spring.boot.internal.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.internal.io.discovery.DiscoveryChain;
import io.barrel.p2p.internal.io.disk.ServedMarker;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.storage.DurableStates;
import io.barrel.p2p.internal.runtime.join.BootstrapConfig;
import io.barrel.p2p.internal.runtime.join.BootstrapMonitor;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.store.StoreStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.support.GenericApplicationContext;

/** Readiness when two things happen at once. */
class ReadinessTests {

    private final GenericApplicationContext context = new GenericApplicationContext();
    private final Readiness application = new Readiness(context);
    private final Queue<Runnable> loopTasks = new ArrayDeque<>();

    @Test
    void nodeGoesOnWaitingIfAnotherInstanceServesJustAsItGivesUp(@TempDir Path directory) throws IOException {
        MockNode mock = MockNode.in(NodeState.ALONE);
        Set<String> serving = new HashSet<>();
        ServedMarker marker = ServedMarker.in(directory);
        BootstrapMonitor bootstrap = bootstrap(mock, serving, marker);
        doReturn(Optional.of(bootstrap)).when(mock.node).bootstrap();
        NodeReadiness readiness = new NodeReadiness(mock.node, application, 1, true);
        bootstrap.start();
        lookUp();
        assertThat(bootstrap.obstacle()).isEmpty();

        // The readiness asks for the store after it has found no obstacle.
        given(mock.node.store()).willAnswer(call -> {
            if (serving.add(MockNode.address(2).host())) {
                lookUp();
            }
            return new StoreStatus();
        });
        mock.problems.poll();
        mock.problems.poll();

        assertThat(readiness.reasons()).singleElement().asString().contains("has not got their data");
        assertThat(marker.exists()).isFalse();
    }

    @Test
    void refusalThatOvertakesTheEndOfAHoldStays() {
        ApplicationAvailabilityBean availability = new ApplicationAvailabilityBean();
        context.addApplicationListener(event -> {
            if (event instanceof AvailabilityChangeEvent<?> change
                    && change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
                CompletableFuture.runAsync(
                                () -> AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC))
                        .join();
            }
        });
        context.addApplicationListener(availability);
        context.addApplicationListener(application);
        context.refresh();
        application.hold();

        application.release();

        assertThat(application.isAccepting()).isFalse();
        assertThat(availability.getReadinessState()).isEqualTo(ReadinessState.REFUSING_TRAFFIC);
    }

    /** Runs the task that asks DNS, and the one that takes its answer. */
    private void lookUp() {
        loopTasks.remove().run();
        loopTasks.remove().run();
    }

    /** That of an empty node which cannot reach its only peer, and does not wait while no instance serves. */
    private BootstrapMonitor bootstrap(MockNode mock, Set<String> serving, ServedMarker marker) throws IOException {
        Loop loop = mock();
        doAnswer(call -> loopTasks.add(call.getArgument(0))).when(loop).execute(any());
        given(loop.schedule(any(), anyLong())).willAnswer(call -> {
            loopTasks.add(call.getArgument(0));
            return (Loop.Cancellable) () -> {};
        });
        DiscoveryBackend dns = mock();
        given(dns.contacts())
                .willReturn(List.of(new Contact(null, MockNode.address(1)), new Contact(null, MockNode.address(2))));
        DurableStates empty = new DurableStates(mock(), mock());
        return new BootstrapMonitor(
                new BootstrapConfig("ready", Duration.ZERO, name -> name.equals("ready") ? serving : Set.of(name)),
                marker,
                false,
                new BootstrapMonitor.Ports(
                        loop,
                        Runnable::run,
                        new DiscoveryChain(List.of(dns)),
                        () -> mock.node.node().orElseThrow(),
                        () -> false,
                        mock.roster,
                        () -> empty,
                        state -> new CompletableFuture<>(),
                        input -> {}));
    }
}
