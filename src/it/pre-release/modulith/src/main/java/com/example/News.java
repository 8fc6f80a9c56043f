package com.example;

import io.barrel.p2p.event.MemberUp;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.stereotype.Component;

/** Hears of orders through the event registry, and of the cluster. */
@Component
public class News {

    private final List<String> received = new CopyOnWriteArrayList<>();

    /** A method, for the bean is behind a proxy. */
    public List<String> received() {
        return received;
    }

    @ApplicationModuleListener
    void on(Orders.OrderCompleted event) {
        received.add("completed " + event.order());
    }

    @EventListener
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void fail(MemberUp event) {
        throw new IllegalStateException("The next listener is called all the same");
    }

    @EventListener
    void on(MemberUp event) {
        received.add("up " + event.node());
    }
}
