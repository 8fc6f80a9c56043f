package io.barrel.p2p.spring.boot;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pIdempotent;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.jackson.autoconfigure.JsonMapperBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import tools.jackson.core.JacksonException;

/** A rolling update in which only the new instance knows vouchers. */
@Tag("long")
class NewSubtypeTests {

    private static final Cart CART = new Cart(List.of(new Article(5000), new Voucher(-2000)));
    private static final Queue<Integer> charged = new ConcurrentLinkedQueue<>();

    @AutoClose
    private static NodeApplication older;

    @AutoClose
    private static NodeApplication newer;

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Article.class))
    interface Line {
        int cents();
    }

    record Article(int cents) implements Line {}

    record Voucher(int cents) implements Line {}

    record Cart(List<Line> lines) {}

    interface Till {
        int charge(Cart cart);

        @P2pIdempotent
        Cart offer();

        CompletionStage<Integer> audit();
    }

    @P2pService("till")
    static class Shop implements Till {

        private final BeanFactory beans;

        Shop(BeanFactory beans) {
            this.beans = beans;
        }

        @Override
        public int charge(Cart cart) {
            int sum = cart.lines().stream().mapToInt(Line::cents).sum();
            charged.add(sum);
            return sum;
        }

        @Override
        public Cart offer() {
            charged.add(0);
            return CART;
        }

        @Override
        public CompletionStage<Integer> audit() {
            charged.add(0);
            return beans.getBean(P2pTemplate.class).request(newer.name(), "cart", "", Integer.class);
        }
    }

    static class Listeners {

        @P2pHandler("cart")
        Cart cart() {
            return CART;
        }

        @P2pListener("carts")
        void heard(Cart cart) {
            charged.add(cart.lines().stream().mapToInt(Line::cents).sum());
        }

        @ReminderListener("carts")
        void due(Cart cart) {
            heard(cart);
        }
    }

    static class Vouchers {

        @Bean
        JsonMapperBuilderCustomizer knowVouchers() {
            return mapper -> mapper.registerSubtypes(Voucher.class);
        }
    }

    @BeforeAll
    static void start(@TempDir Path data) {
        older = NodeApplication.start(
                WebApplicationType.NONE, List.of(Shop.class, Listeners.class), data.resolve("old"));
        newer = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Shop.class, Listeners.class, Vouchers.class),
                data.resolve("new"),
                "barrel.p2p.contact-nodes=" + older.contact());
        await().atMost(AWAIT_TIMEOUT).until(() -> instances(older) == 2 && instances(newer) == 2);
    }

    private static int instances(NodeApplication app) {
        return app.context.getBean(ServiceRegistry.class).lookup("till").size();
    }

    @BeforeEach
    void forgetCharges() {
        charged.clear();
    }

    private static Till till(NodeApplication caller, NodeApplication first) {
        InstanceChoice choice = instances -> instances.stream()
                .filter(instance -> instance.node().equals(first.name()))
                .findFirst()
                .orElse(instances.get(0));
        return caller.context.getBean(P2pClients.class).client(Till.class, "till", AWAIT_TIMEOUT, choice);
    }

    @Test
    void callGoesToTheInstanceThatCanReadIt() {
        assertThat(till(newer, older).charge(CART)).isEqualTo(3000);
        assertThat(charged).containsExactly(3000);
    }

    @Test
    void unreadableResultFailsItsCallAndIsNotRepeated() {
        assertThatExceptionOfType(JacksonException.class).isThrownBy(till(older, newer)::offer);
        assertThat(charged).hasSize(1);
    }

    @Test
    void methodThatFailsOnAnUnreadableReplyIsNotRepeated() {
        assertThat(till(newer, older).audit())
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        RemoteErrorException.class,
                        e -> assertThat(e.isPayloadRefused()).isFalse());
        assertThat(charged).hasSize(1);
    }

    @Test
    void broadcastIsSkippedAndReported() {
        assertThat(newer.context.getBean(P2pTemplate.class).publish("carts", CART))
                .succeedsWithin(AWAIT_TIMEOUT);

        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(older.node().problems().current())
                        .extracting(Problem::cause)
                        .anyMatch(cause -> cause.contains("Skipped a broadcast to carts")));
        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(charged).containsExactly(3000));
    }

    @Test
    void reminderWithOneAttemptGoesToTheNodeThatCanReadIt() {
        P2pReminders reminders = newer.context.getBean(P2pReminders.class);
        for (int i = 0; i < 20; i++) {
            assertThat(reminders.schedule(
                            "carts",
                            "cart-" + i,
                            Reminder.in(Duration.ofSeconds(2)).attempts(1),
                            CART))
                    .succeedsWithin(AWAIT_TIMEOUT);
        }

        await().atMost(AWAIT_TIMEOUT).untilAsserted(() -> assertThat(charged).hasSize(20));
        assertThat(charged).containsOnly(3000);
    }
}
