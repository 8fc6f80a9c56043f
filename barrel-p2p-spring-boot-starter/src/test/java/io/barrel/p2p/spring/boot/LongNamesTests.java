package io.barrel.p2p.spring.boot;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A name may come from a request, and its refusal may end up in a log or a response. */
@Tag("long")
class LongNamesTests {

    private static final int SHORT = 2_000;

    @Test
    void noRefusalRepeatsAHugeName(@TempDir Path data) {
        String name = "n".repeat(20 << 20);
        ByteBuffer empty = ByteBuffer.allocate(0);
        MessageHandler handler = MessageHandler.consuming(message -> {});
        try (NodeApplication application = NodeApplication.start(data)) {
            BarrelP2p node = application.node();
            List<Supplier<?>> calls = List.of(
                    () -> node.services().register(name, Map.of(), handler),
                    () -> node.services().call(name, empty, AWAIT_TIMEOUT),
                    () -> node.services().cast(name, empty),
                    () -> node.leaders().campaign(name),
                    () -> node.leaders().resign(name, Duration.ZERO),
                    () -> node.messaging().handle(name, handler),
                    () -> node.messaging().send(application.name(), name, empty),
                    () -> node.gossip().publish(name, empty),
                    () -> node.streams().open(application.name(), name),
                    () -> node.maps().map(name, MapFormat.TEXT, MapFormat.TEXT),
                    () -> application
                            .context
                            .getBean(P2pMaps.class)
                            .map("flags", String.class, String.class)
                            .put(name, ""),
                    () -> node.schedules().runNow(name),
                    () -> node.reminders().schedule(name, "a", Reminder.in(Duration.ZERO)),
                    () -> node.reminders().cancel("a", name),
                    () -> node.membership().join(name),
                    () -> NodeId.of(name));

            assertSoftly(softly -> {
                for (Supplier<?> call : calls) {
                    softly.assertThat(refusal(call).length())
                            .as("call %d", calls.indexOf(call))
                            .isLessThan(SHORT);
                }
                softly.assertThat(application
                                .send("GET", "/p2p/problems", null)
                                .body()
                                .length())
                        .as("problems")
                        .isLessThan(10 * SHORT);
            });
        }
    }

    private static String refusal(Supplier<?> call) {
        return catchThrowable(() -> {
                    if (call.get() instanceof CompletionStage<?> stage) {
                        stage.toCompletableFuture().join();
                    }
                })
                .toString();
    }
}
