package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

@Component
class PriceChangeRelay {

    private final P2pTemplate template;

    PriceChangeRelay(P2pTemplate template) {
        this.template = template;
    }

    @TransactionalEventListener
    void on(PriceChanged event) {
        template.publish("prices", event);
    }

    record PriceChanged(String item, int cents) {}
}
