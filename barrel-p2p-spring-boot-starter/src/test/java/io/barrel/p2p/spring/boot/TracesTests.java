package io.barrel.p2p.spring.boot;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pOneWay;
import io.barrel.p2p.spring.boot.service.P2pService;
import io.barrel.testsupport.LogCapture;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.MDC;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The trace of who calls, in the log lines of another node and of what follows here. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TracesTests {

    @SuppressWarnings("NullAway.Init")
    private NodeApplication there;

    @SuppressWarnings("NullAway.Init")
    private NodeApplication here;

    @BeforeAll
    void start(@TempDir Path directory) {
        there = start(directory.resolve("there"), List.of(Traced.class, Taking.class));
        here = start(directory.resolve("here"), List.of(Traced.class), "barrel.p2p.contact-nodes=" + there.contact());
        await().atMost(AWAIT_TIMEOUT)
                .until(() -> here.context
                        .getBean(ServiceRegistry.class)
                        .whereis("shop")
                        .isPresent());
    }

    private static NodeApplication start(Path data, List<Class<?>> beans, String... properties) {
        return NodeApplication.start(WebApplicationType.NONE, beans, data, properties);
    }

    @AfterAll
    void stop() {
        here.close();
        there.close();
    }

    @BeforeEach
    void forget() {
        there.context.getBean(Taking.class).held = new CompletableFuture<>();
        taken().clear();
    }

    private List<String> taken() {
        return there.context.getBean(Taking.class).traces;
    }

    private <T> T traced(Function<String, T> task) {
        Observation observation = Observation.start("test", here.context.getBean(ObservationRegistry.class));
        try {
            return Objects.requireNonNull(
                    observation.scoped(() -> task.apply(Objects.requireNonNull(Traces.current()))));
        } finally {
            observation.stop();
        }
    }

    static Stream<Arguments> calls() {
        return Stream.of(
                call("publish", test -> test.template().publish("news", "tea")),
                call(
                        "publish bytes",
                        test -> test.here.context.getBean(Gossip.class).publish("news", ByteBuffer.allocate(1))),
                call("send", test -> test.template().send(test.there.name(), "shelf", "tea")),
                call("request", test -> test.template().request(test.there.name(), "shelf", "tea", String.class)),
                call(
                        "request that fails",
                        test -> test.template()
                                .request(test.there.name(), "broken", "tea", String.class)
                                .exceptionally(failure -> "failed")),
                call("call", test -> test.shop().price("tea")),
                call("call without a result", test -> {
                    test.shop().buy("tea");
                    return new CompletableFuture<>();
                }));
    }

    private static Arguments call(String name, Function<TracesTests, CompletionStage<?>> call) {
        return Arguments.of(name, call);
    }

    private P2pTemplate template() {
        return here.context.getBean(P2pTemplate.class);
    }

    private Shop shop() {
        return here.context.getBean(P2pClients.class).client(Shop.class, "shop");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("calls")
    void traceIsPropagatedInBothDirections(String name, Function<TracesTests, CompletionStage<?>> call) {
        CompletableFuture<String> followed = new CompletableFuture<>();
        String trace = traced(current -> {
            call.apply(this).thenRun(() -> followed.complete(String.valueOf(Traces.current())));
            return current;
        });

        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(taken()).containsExactly(trace));
        if (!name.equals("call without a result")) {
            assertThat(followed).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(trace);
        }
        assertThat(Traces.current()).isNull();
    }

    @Test
    void dependentStageOfARequestToAllIsInTheTraceToo() {
        CompletableFuture<String> followed = new CompletableFuture<>();
        String trace = traced(current -> {
            template()
                    .requestAll("shelf", "tea", String.class, AWAIT_TIMEOUT)
                    .thenRun(() -> followed.complete(String.valueOf(Traces.current())));
            return current;
        });

        assertThat(followed).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(trace);
    }

    @Test
    void callOutsideAnyTraceBeginsOneForWhatFollows() {
        CompletableFuture<String> followed = template()
                .request(there.name(), "held", "tea", String.class)
                .thenApply(reply -> String.valueOf(Traces.current()))
                .toCompletableFuture();
        there.context.getBean(Taking.class).held.complete("tea");

        assertThat(followed).succeedsWithin(AWAIT_TIMEOUT);
        assertThat(taken()).containsExactly(followed.join());
    }

    static Stream<Arguments> lateFailures() {
        return Stream.of(
                call(
                        P2pHandler.class.getName(),
                        test -> test.template().request(test.there.name(), "held", "tea", String.class)),
                call(P2pService.class.getName(), test -> test.shop().hold("tea")));
    }

    /** The log line of a failure that comes on a thread of the application. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("lateFailures")
    void failureAfterTheMethodReturnedIsLoggedInTheTraceToo(
            String logger, Function<TracesTests, CompletionStage<?>> call) {
        try (LogCapture log = new LogCapture(logger)) {
            CompletableFuture<String> held = new CompletableFuture<>();
            CompletableFuture<Boolean> failed = new CompletableFuture<>();
            there.context.getBean(Taking.class).held = held;
            String trace = traced(current -> {
                call.apply(this).whenComplete((reply, failure) -> failed.complete(failure != null));
                return current;
            });
            await().atMost(AWAIT_TIMEOUT).until(() -> held.getNumberOfDependents() > 0);
            MDC.put("mine", "kept");
            held.completeExceptionally(new IllegalStateException("as it should"));

            assertThat(failed).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(true);
            assertThat(log.events()).singleElement().satisfies(line -> {
                assertThat(line.getFormattedMessage()).contains("failed for a message");
                assertThat(line.getMDCPropertyMap()).isEqualTo(Map.of(Traces.KEY, trace));
            });
            assertThat(MDC.getCopyOfContextMap()).isEqualTo(Map.of("mine", "kept"));
        } finally {
            MDC.remove("mine");
        }
    }

    interface Shop {

        CompletableFuture<Integer> price(String item);

        @P2pOneWay
        void buy(String item);

        CompletableFuture<String> hold(String item);
    }

    @Import(Traces.class)
    static class Traced {}

    static class Taking {

        final List<String> traces = new CopyOnWriteArrayList<>();

        volatile CompletableFuture<String> held = new CompletableFuture<>();

        private void take() {
            traces.add(String.valueOf(Traces.current()));
        }

        @P2pListener("news")
        void receive(String news) {
            take();
        }

        @P2pHandler("shelf")
        String shelf(String item) {
            take();
            return item;
        }

        @P2pHandler("held")
        CompletionStage<String> held(String item) {
            take();
            return held;
        }

        @P2pHandler("broken")
        String broken(String item) {
            take();
            throw new IllegalStateException("as it should");
        }

        @Bean
        Offered offered() {
            return new Offered(this);
        }
    }

    @P2pService("shop")
    record Offered(Taking taking) implements Shop {

        @Override
        public CompletableFuture<Integer> price(String item) {
            taking.take();
            return CompletableFuture.completedFuture(7);
        }

        @Override
        public void buy(String item) {
            taking.take();
        }

        @Override
        public CompletableFuture<String> hold(String item) {
            taking.take();
            return taking.held;
        }
    }
}
