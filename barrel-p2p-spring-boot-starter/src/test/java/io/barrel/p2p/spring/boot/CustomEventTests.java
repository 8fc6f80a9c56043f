package io.barrel.p2p.spring.boot;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.isA;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mockConstruction;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.state.revocation.RevocationReplica;
import io.barrel.p2p.wire.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.MockedConstruction;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.event.EventListener;

/** A replicated state publishes its own event to the application, which no other class needs to know. */
@Tag("long")
@Tag("extended")
class CustomEventTests {

    private static final Tide TIDE = new Tide("high");

    /** The test's part is in the place of one that every node has. */
    @Test
    @SuppressWarnings("try") // the part is made while the node starts
    void eventOfANewTypeGoesFromAReplicatedStateToListeners(@TempDir Path directory) {
        try (MockedConstruction<RevocationReplica> parts = mockConstruction(
                        RevocationReplica.class,
                        (part, made) -> make(part, (Effects<?, ?, ?>)
                                made.arguments().get(made.arguments().size() - 1)));
                NodeApplication application =
                        NodeApplication.start(WebApplicationType.SERVLET, List.of(Harbour.class), directory)) {
            application.node().revocations().revoke(NodeId.of("boat@sea"), "sunk");

            Harbour harbour = application.context.getBean(Harbour.class);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(harbour.tides).containsExactly(TIDE));
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(application
                                    .json("/p2p/events")
                                    .at("/events/0/text")
                                    .asString())
                            .isEqualTo("The tide is high"));
        }
    }

    @SuppressWarnings("unchecked")
    private static void make(RevocationReplica part, Effects<?, ?, ?> effects) {
        given(part.name()).willReturn(RevocationReplica.NAME);
        willAnswer(invocation -> {
                    ((Effects<?, ?, StateOutput>) effects).emit(new StateOutput.Emit(TIDE));
                    return null;
                })
                .given(part)
                .handle(isA(StateInput.Execute.class), anyLong());
    }

    static class Harbour {

        final List<Tide> tides = new CopyOnWriteArrayList<>();

        @EventListener
        void on(Tide tide) {
            tides.add(tide);
        }
    }
}
