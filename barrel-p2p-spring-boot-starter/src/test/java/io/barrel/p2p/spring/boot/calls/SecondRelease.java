package io.barrel.p2p.spring.boot.calls;

import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The second release, whose orders have grown: more to each, and a third status that it does not send yet. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(SecondRelease.Desk.class)
class SecondRelease {

    /** Runs it until the process is ended. */
    public static void main(String[] arguments) {
        SpringApplication.run(SecondRelease.class, arguments);
    }

    @Bean
    OrderTraffic<Order> traffic(P2pTemplate template, P2pClients clients, @Value("${record}") Path record) {
        OrderService service =
                clients.client(OrderService.class, Orders.NAME, Duration.ofSeconds(10), InstanceChoice.roundRobin());
        return new OrderTraffic<>(template, Order.class, Order::numbered, service::place, Order::isRight, record);
    }

    interface OrderService {

        Order place(Order order);

        void cancel(String item);
    }

    enum Status {
        OPEN,
        PAID,
        RETURNED
    }

    record Address(String street, int number) {}

    /** An order that follows from the number of pieces. One made or forwarded by the first release has less to it. */
    record Order(
            int pieces,
            String item,
            Status status,
            List<Status> history,
            int grams,
            boolean express,
            @Nullable Address address,
            Map<String, Status> parts) {

        Order {
            parts = Objects.requireNonNullElse(parts, Map.of());
        }

        /** By the number of pieces. */
        private static final List<Status> STATUS = List.of(Status.OPEN, Status.PAID);

        static Order numbered(int number) {
            int pieces = number % STATUS.size();
            Status status = STATUS.get(pieces);
            return new Order(
                    pieces,
                    "tea " + pieces,
                    status,
                    List.of(Status.OPEN, status),
                    250,
                    true,
                    new Address("Market Street", 7),
                    Map.of("lid", status));
        }

        boolean isRight() {
            Order sent = numbered(pieces);
            return equals(sent) || equals(sent.asOfTheFirst());
        }

        private Order asOfTheFirst() {
            return new Order(pieces, item, status, history, 0, false, null, Map.of());
        }
    }

    /** Takes orders in all ways. */
    @P2pService(name = Orders.NAME, type = OrderService.class)
    static class Desk implements OrderService {

        private final OrderTraffic<Order> traffic;

        Desk(OrderTraffic<Order> traffic) {
            this.traffic = traffic;
        }

        @Override
        public Order place(Order order) {
            traffic.read("an argument", order);
            return order;
        }

        @Override
        public void cancel(String item) {}

        @P2pHandler(Orders.NAME)
        Order on(Order order) {
            traffic.read("a message", order);
            return order;
        }

        @P2pListener(Orders.NAME)
        void receive(Order order) {
            traffic.read("a broadcast", order);
        }
    }
}
