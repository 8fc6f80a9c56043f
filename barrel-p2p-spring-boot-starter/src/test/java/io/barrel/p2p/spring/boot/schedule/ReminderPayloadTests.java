package io.barrel.p2p.spring.boot.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.internal.method.ConvertedPayload;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.NullNode;

/** How the payload of a reminder is read back if this application has the listener. */
class ReminderPayloadTests {

    private final JacksonPayloadConverter json =
            new JacksonPayloadConverter(new JsonMapper(), new StaticListableBeanFactory());

    static class Order {

        static final AtomicInteger created = new AtomicInteger();

        public int count = 1;

        Order() {
            created.incrementAndGet();
        }
    }

    @Test
    void payloadIsReadOnce() {
        Order order = new Order();
        Order.created.set(0);

        schedule(order, json);

        assertThat(Order.created).hasValue(1);
    }

    @Test
    void listenerWithAnotherConverterReadsThePayloadItself() {
        PayloadConverter refusing = (payload, type) -> {
            throw new IOException("not XML");
        };

        assertThatIllegalArgumentException()
                .isThrownBy(() -> schedule(new Order(), refusing))
                .withMessageContaining("its listener cannot read it");
    }

    static Stream<Object> noOrders() {
        return Stream.of("text", List.of(1), NullNode.getInstance());
    }

    @ParameterizedTest
    @MethodSource("noOrders")
    void payloadThatGivesTheListenerNoValueIsRefused(Object payload) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> schedule(payload, json))
                .withMessageContaining("its listener cannot read it");
    }

    private void schedule(Object payload, PayloadConverter ofListener) {
        ConvertedPayload listener = new ConvertedPayload(ofListener, Order.class, false);
        new P2pReminders(mock(), json, json, topic -> Optional.of(listener))
                .schedule("orders", "first", Reminder.in(Duration.ofDays(1)), payload);
    }
}
