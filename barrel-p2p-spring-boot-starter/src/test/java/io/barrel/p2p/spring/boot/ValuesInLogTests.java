package io.barrel.p2p.spring.boot;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;

/** Sends a value that does not fit along each path, and looks for it in the log at trace level. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class ValuesInLogTests {

    private static final Logger log = LoggerFactory.getLogger(ValuesInLogTests.class);
    private static final String SECRET = "s3cret";

    /** Each has its own value, so that each can be seen to reach the log when values are shown. */
    private static final List<String> PATHS = List.of(
            "broadcast",
            "syntax",
            "mapKey",
            "constructor",
            "unknownEnum",
            "message",
            "reply",
            "unwritableReply",
            "unwritable",
            "envelope",
            "argument",
            "result",
            "reminder",
            "entry",
            "format",
            "property");

    enum Color {
        RED
    }

    record Order(int pieces, Map<String, Integer> prices, String item, Color color) {

        Order {
            if (item != null) {
                throw new IllegalArgumentException("no such item: " + item);
            }
        }
    }

    record Unwritable(String text) {

        @Override
        public String text() {
            throw new IllegalStateException(text);
        }
    }

    interface Stock {

        String echo(String text);

        int count(int pieces);
    }

    interface OtherStock {

        int echo(String text);

        int count(String pieces);
    }

    @P2pService("stock")
    static class Warehouse implements Stock {

        @Override
        public String echo(String text) {
            return text;
        }

        @Override
        public int count(int pieces) {
            return pieces;
        }
    }

    @ConfigurationProperties("shop")
    static class Shop {

        private volatile int limit;

        public int getLimit() {
            return limit;
        }

        public void setLimit(int limit) {
            this.limit = limit;
        }
    }

    @EnableConfigurationProperties(Shop.class)
    static class Handlers {

        @P2pListener("orders")
        void listen(Order order) {}

        @P2pHandler("order")
        void handle(Order order) {}

        @P2pHandler("echo")
        String echo(String text) {
            return text;
        }

        @P2pHandler("unwritable")
        Unwritable unwritable(String text) {
            return new Unwritable(text);
        }

        @ReminderListener("orders")
        void remind(Order order) {}
    }

    @AfterEach
    void resetLevel() {
        LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.barrel.p2p", null);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valuesAreLoggedOnlyIfShown(boolean shown, @TempDir Path data, CapturedOutput output) {
        try (NodeApplication node = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Handlers.class, Warehouse.class, NodeApplication.AllAutoConfigurations.class),
                data,
                "logging.level.io.barrel.p2p=trace",
                "barrel.p2p.map.properties=shop",
                "barrel.p2p.map.show-values=" + shown)) {
            sendMessages(node);
            callServices(node);
            writeEntries(node);
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(output).contains("$Color", "(attempt 1) failed", "The new value of shop.limit"));
        }

        if (shown) {
            assertThat(PATHS).allMatch(path -> output.getAll().contains(SECRET + path));
        } else {
            assertThat(output.getAll().lines()).noneMatch(line -> line.contains(SECRET));
            assertThat(output)
                    .contains("InvalidFormatException for int at $.pieces", "at $.prices.*", "for int at shop.limit");
        }
    }

    private static void sendMessages(NodeApplication node) {
        P2pTemplate template = node.context.getBean(P2pTemplate.class);
        join(template.publish("orders", order("broadcast")));
        join(template.publish("orders", SECRET + "syntax"));
        join(template.publish("orders", Map.of("prices", Map.of(SECRET + "mapKey", "x"))));
        join(template.publish("orders", Map.of("item", SECRET + "constructor")));
        join(template.publish("orders", Map.of("color", SECRET + "unknownEnum")));
        logFailure(() -> join(template.request(node.name(), "order", order("message"), String.class)));
        logFailure(() -> join(template.request(node.name(), "echo", order("reply"), Order.class)));
        assertThat(logFailure(() -> join(
                                template.request(node.name(), "unwritable", SECRET + "unwritableReply", String.class)))
                        .getCause())
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        remote -> assertThat(remote.error()).isEqualTo(DatabindException.class.getName()));
        logFailure(() -> join(template.publish("orders", new Unwritable(SECRET + "unwritable"))));
    }

    private static void callServices(NodeApplication node) {
        ServiceRegistry services = node.context.getBean(ServiceRegistry.class);
        OtherStock stock = node.context.getBean(P2pClients.class).client(OtherStock.class, "stock");
        await().atMost(AWAIT_TIMEOUT).until(() -> !services.lookup("stock").isEmpty());
        logFailure(() -> join(services.call("stock", UTF_8.encode(SECRET + "envelope"), AWAIT_TIMEOUT)));
        logFailure(() -> stock.count(SECRET + "argument"));
        assertThat(logFailure(() -> stock.echo(SECRET + "result"))).isInstanceOf(JacksonException.class);
    }

    private static void writeEntries(NodeApplication node) {
        P2pMaps maps = node.context.getBean(P2pMaps.class);
        Reminder unreadable =
                Reminder.in(Duration.ZERO).payload(order("reminder").getBytes(StandardCharsets.UTF_8));
        join(node.node().reminders().schedule("orders", "first", unreadable));
        join(maps.map("properties", String.class, String.class).put("shop.limit", SECRET + "property"));
        join(maps.map("orders", String.class, String.class).put("first", order("entry")));
        assertThatIllegalStateException()
                .isThrownBy(() -> maps.map("orders", String.class, Order.class).get("first"));
        join(maps.map("numbers", String.class, String.class).put("first", SECRET + "format"));
        assertThatIllegalStateException()
                .isThrownBy(() -> node.node()
                        .maps()
                        .map("numbers", MapFormat.TEXT, new Numbers())
                        .get("first"));
    }

    private static String order(String path) {
        return "{\"pieces\": \"" + SECRET + path + "\"}";
    }

    private static void join(CompletionStage<?> stage) {
        stage.toCompletableFuture().join();
    }

    /** As a web server does with what a controller throws. */
    private static Throwable logFailure(ThrowingCallable call) {
        Throwable failure = catchThrowable(call);
        assertThat(failure).isNotNull();
        log.error("The call failed", failure);
        return failure;
    }

    private static final class Numbers implements MapFormat<Integer> {

        @Override
        public ByteBuffer write(Integer number) {
            return UTF_8.encode(number.toString());
        }

        @Override
        public Integer read(ByteBuffer bytes) {
            return Integer.valueOf(UTF_8.decode(bytes).toString());
        }
    }
}
