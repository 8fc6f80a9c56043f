package com.example.valid;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.example.valid.Shop.Address;
import com.example.valid.Shop.Changes;
import com.example.valid.Shop.Numbered;
import com.example.valid.Shop.Order;
import com.example.valid.Shop.Orders;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.test.P2pTest;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@SpringBootTest
@P2pTest
@ExtendWith(OutputCaptureExtension.class)
class ValidationTests {

    private static final Order GOOD = new Order("tea", 2, new Address("Riga"));
    private static final Order BAD = new Order("hidden tea", -7, new Address(" "));

    @Autowired
    private BarrelP2p node;

    @Autowired
    private P2pTemplate template;

    @Autowired
    private P2pClients clients;

    @Autowired
    private Shop.Desk desk;

    /** What was registered is offered a moment later. */
    @BeforeEach
    void awaitServices() {
        await().until(() ->
                node.services().services().containsAll(List.of("changes", "contradicting", "orders", "proxied")));
    }

    @Test
    void handlerGetsValidPayloadsOnly() {
        assertThat(request("checked", GOOD)).isEqualTo("tea");
        assertThat(refusal(() -> request("checked", BAD)))
                .contains("order.pieces must be greater than 0", "order.to.city must not be blank")
                .doesNotContain("hidden", "-7");
        assertThat(refusal(() -> request("text", "longer than that"))).contains("text size must be between 0 and 5");
        assertThat(request("unchecked", BAD)).isEqualTo("hidden tea");
    }

    @Test
    void messageThatQuotesTheValueIsReplaced(CapturedOutput output) {
        assertThat(refusal(() -> request("pin", "hidden"))).contains("pin violates @Size");
        assertThat(output).contains("Refused a message to pin").doesNotContain("hidden");
    }

    @Test
    void listenerSkipsInvalidInput(CapturedOutput output) {
        template.publish("orders", BAD);
        template.publish("orders", GOOD);

        await().untilAsserted(() -> assertThat(desk.received).containsExactly(GOOD));
        assertThat(output)
                .contains("Skipped a broadcast to orders", "order.pieces must be greater than 0")
                .doesNotContain("hidden");
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", "proxied"})
    void constraintsOfAnInterfaceCountForItsServices(String service) {
        Orders orders = clients.client(Orders.class, service);

        assertThat(orders.order(GOOD)).isEqualTo(2);
        assertThat(orders.orderAll(List.of(GOOD, GOOD))).isEqualTo(4);
        assertThat(orders.find("tea")).isEqualTo("tea");
        assertThat(refusal(() -> orders.order(BAD))).contains("order.pieces must be greater than 0");
        assertThat(refusal(() -> orders.orderAll(List.of(GOOD, BAD))))
                .contains("orders[1].pieces must be greater than 0");
        assertThat(refusal(() -> orders.orderAll(List.of()))).contains("orders must not be empty");
        assertThat(refusal(() -> orders.find(" "))).contains("item must not be blank");
    }

    @Test
    void annotationOfSpringValidatesInItsGroups() {
        Numbered unnumbered = new Numbered(null, "tea");
        Numbered unnamed = new Numbered(1, " ");
        Changes changes = clients.client(Changes.class, "changes");

        assertThat(changes.make(unnumbered)).isEqualTo("tea");
        assertThat(refusal(() -> changes.make(unnamed))).contains("order.item must not be blank");
        assertThat(refusal(() -> changes.make(new Numbered(1, "gin")))).contains("order.forSale must be for sale");
        assertThat(changes.change(unnamed)).isEqualTo(" ");
        assertThat(refusal(() -> changes.change(unnumbered))).contains("order.number must not be null");
        assertThat(changes.changeAll(List.of(unnamed))).isEqualTo(1);
        assertThat(refusal(() -> changes.changeAll(List.of(unnamed, unnumbered))))
                .contains("orders[1].number must not be null");
        assertThat(request("make", unnumbered)).isEqualTo("tea");
        assertThat(refusal(() -> request("make", unnamed))).contains("order.item must not be blank");
        assertThat(refusal(() -> request("change", unnumbered))).contains("order.number must not be null");
    }

    @Test
    void constraintsOfTheClassAddToThoseOfItsInterface() {
        Orders orders = clients.client(Orders.class, "contradicting");

        assertThat(orders.find("tea")).isEqualTo("tea");
        assertThat(refusal(() -> orders.find("milk"))).contains("item size must be between 0 and 3");
        assertThat(refusal(() -> orders.find(" "))).contains("item must not be blank");
        assertThat(refusal(() -> orders.orderAll(List.of()))).contains("orders must not be empty");
    }

    interface StockOfOrders extends Shop.Stock<Order> {}

    @Test
    void validOnTheClassIsCheckedAndSoAreTheOtherMethods() {
        StockOfOrders stock = clients.client(StockOfOrders.class, "stock");

        assertThat(stock.take(GOOD)).isEqualTo(2);
        assertThat(refusal(() -> stock.take(BAD))).contains("order.pieces must be greater than 0");
        assertThat(refusal(() -> stock.count(0))).contains("pieces must be greater than 0");
        assertThat(refusal(() -> request("label", "longer than that"))).contains("text size must be between 0 and 5");
    }

    @Test
    void constraintThatDoesNotFitItsTypeIsLoggedAndChecksNothing(CapturedOutput output) {
        assertThat(request("misfit", 1234567)).isEqualTo("1234567");
        assertThat(output).contains("Desk.misfit of bean", "is called without validation");
    }

    @Test
    void annotationsOfSpringMessagingMeanWhatTheyMeanThere() {
        assertThat(withContext(Map.of("from", "Riga"))).isEqualTo("tea Riga 3 null 1");
        String ticket = "6f8ad1b6-5a3f-4a6c-9d2e-0c5ae3f0a1b2";
        assertThat(withContext(Map.of("from", "Riga", "days", "5", "ticket", ticket)))
                .isEqualTo("tea Riga 5 " + ticket + " 3");
        assertThat(refusal(() -> withContext(Map.of()))).contains("there is no header 'from'");
        assertThat(refusal(() -> withContext(Map.of("from", "Riga", "days", "few"))))
                .contains("'days'");
        assertThat(request("optional", null)).isEqualTo("none");
        assertThat(request("optional", GOOD)).isEqualTo("tea");
    }

    private String withContext(Map<String, String> context) {
        ByteBuffer order = UTF_8.encode("{\"item\":\"tea\"}");
        return node.messaging()
                .request(self(), "headers", order, context, Duration.ofSeconds(20))
                .thenApply(reply -> UTF_8.decode(reply).toString())
                .toCompletableFuture()
                .join();
    }

    private String request(String address, Object payload) {
        return template.request(self(), address, payload, String.class)
                .toCompletableFuture()
                .join();
    }

    private NodeId self() {
        return node.node().orElseThrow().self().node();
    }

    private static String refusal(Runnable call) {
        Throwable failure = catchThrowable(call::run);
        Throwable refusal = failure instanceof CompletionException ? failure.getCause() : failure;
        assertThat(refusal)
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        remote -> assertThat(remote.isPayloadRefused()).isTrue());
        return refusal.getMessage();
    }
}
