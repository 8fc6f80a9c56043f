package com.example.valid;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.service.P2pService;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.Headers;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.stereotype.Component;
import org.springframework.validation.annotation.Validated;

@SpringBootApplication
@EnableResilientMethods
public class Shop {

    public record Address(@NotBlank String city) {}

    public record Order(
            @NotBlank String item,
            @Positive int pieces,
            @Valid Address to) {}

    public interface Orders {

        int order(@Valid Order order);

        int orderAll(@NotEmpty List<@Valid Order> orders);

        String find(@NotBlank @Size(max = 5) String item);
    }

    /** An order that is being made has no number yet; one that is changed has. */
    public interface Change {}

    public record Numbered(
            @NotNull(groups = Change.class) Integer number,
            @NotBlank String item) {

        @AssertTrue(message = "must be for sale")
        @JsonIgnore
        public boolean isForSale() {
            return !"gin".equals(item);
        }
    }

    public interface Changes {

        String make(@Validated Numbered order);

        String change(@Validated(Change.class) Numbered order);

        int changeAll(@Validated(Change.class) List<Numbered> orders);
    }

    /** Spring's own annotation, which names groups. */
    @Component
    @P2pService("changes")
    public static class ChangeBook implements Changes {

        @Override
        @P2pHandler("make")
        public String make(Numbered order) {
            return order.item();
        }

        @Override
        @P2pHandler("change")
        public String change(Numbered order) {
            return order.item();
        }

        @Override
        public int changeAll(List<Numbered> orders) {
            return orders.size();
        }
    }

    @Component
    public static class Desk {

        final List<Order> received = new CopyOnWriteArrayList<>();

        @P2pListener("orders")
        void on(@Valid Order order) {
            received.add(order);
        }

        @P2pHandler("checked")
        String checked(@Valid Order order) {
            return order.item();
        }

        @P2pHandler("misfit")
        int misfit(@Size(max = 5) Integer number) {
            return number;
        }

        /** Constraints of a type count where the parameter says so. */
        @P2pHandler("unchecked")
        String unchecked(Order order) {
            return order.item();
        }

        @P2pHandler("pin")
        String pin(@Size(max = 4, message = "${validatedValue} is too long") String pin) {
            return pin;
        }

        @P2pHandler("text")
        String text(@Size(max = 5) String text) {
            return text;
        }
    }

    @Component
    public static class Traveller {

        @P2pHandler("headers")
        String headers(
                @Payload Order order,
                @Header("from") String from,
                @Header(defaultValue = "3") int days,
                @Header(required = false) UUID ticket,
                @Headers Map<String, String> all) {
            return order.item() + " " + from + " " + days + " " + ticket + " " + all.size();
        }

        @P2pHandler("optional")
        String optional(@Payload(required = false) Order order) {
            return order == null ? "none" : order.item();
        }
    }

    /** Its constraints are those of the interface. */
    @Component
    @P2pService("orders")
    public static class OrderBook implements Orders {

        @Override
        public int order(Order order) {
            return order.pieces();
        }

        @Override
        public int orderAll(List<Order> orders) {
            return orders.stream().mapToInt(Order::pieces).sum();
        }

        @Override
        public String find(String item) {
            return item;
        }
    }

    /** Behind a proxy, which validates too. */
    @Component
    @Validated
    @ConcurrencyLimit(10)
    @P2pService("proxied")
    public static class ProxiedOrderBook extends OrderBook {}

    public interface Stock<T> {

        int take(T order);

        int count(@Positive int pieces);
    }

    /** Only the class asks for the validation of an order. */
    @Component
    @P2pService("stock")
    public static class OrderStock implements Stock<Order> {

        @Override
        public int take(@Valid Order order) {
            return order.pieces();
        }

        @Override
        public int count(int pieces) {
            return pieces;
        }

        @P2pHandler("label")
        String label(@Size(max = 5) String text) {
            return text;
        }
    }

    /** Adds constraints to those of its interface, which Jakarta Validation does not allow by default. */
    @Component
    @P2pService("contradicting")
    public static class Contradicting implements Orders {

        @Override
        public int order(@Valid Order order) {
            return order.pieces();
        }

        @Override
        public int orderAll(List<Order> orders) {
            return orders.size();
        }

        @Override
        public String find(@Size(max = 3) String item) {
            return item;
        }
    }
}
