package io.barrel.p2p;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.NoSuchServiceException;
import io.barrel.p2p.service.ServiceRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls of a node that has just started and does not know yet who offers the service. */
class CallsDuringStartupTests extends LocalNodesTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    static Stream<Arguments> calls() {
        return Stream.of(
                call("call", (services, payload) -> services.call("shop", payload, TIMEOUT)),
                call(
                        "call of a chosen instance",
                        (services, payload) -> services.call(
                                "shop", payload, Map.of(), TIMEOUT, (InstanceChoice) instances -> instances.get(0))),
                call(
                        "repeatable call",
                        (services, payload) -> services.callRepeatable("shop", payload, Map.of(), TIMEOUT)),
                call("cast", (services, payload) -> services.cast("shop", payload)));
    }

    private static Arguments call(String name, BiFunction<ServiceRegistry, ByteBuffer, CompletionStage<?>> call) {
        return Arguments.of(name, call);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("calls")
    void callRightAfterTheStartReachesAServiceOfTheCluster(
            String name, BiFunction<ServiceRegistry, ByteBuffer, CompletionStage<?>> call) {
        List<String> handled = new CopyOnWriteArrayList<>();
        LocalNode shop = start("shop");
        shop.p2p.services().register("shop", Map.of(), message -> {
            handled.add(UTF_8.decode(message.payload().duplicate()).toString());
            return CompletableFuture.completedStage(message.payload());
        });
        ByteBuffer payload = ByteBuffer.wrap("tea".getBytes(UTF_8));

        CompletionStage<?> called = call.apply(start("new", to(shop)).p2p.services(), payload);
        payload.put(0, (byte) 'x');

        assertThat(called.toCompletableFuture()).succeedsWithin(TIMEOUT);
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(handled).containsExactly("tea"));
    }

    @Test
    void serviceThatNobodyOffersIsMissedAsSoonAsTheNodeKnowsTheCluster() {
        LocalNode other = start("other");

        assertThat(start("new", to(other)).p2p.services().call("shop", ByteBuffer.allocate(0), TIMEOUT))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .havingCause()
                .isInstanceOf(NoSuchServiceException.class)
                .withMessageContaining("No member that is alive offers shop");
    }
}
