package com.example.shop;

import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.service.P2pService;
import io.barrel.p2p.spring.boot.stomp.UserOffline;
import io.barrel.p2p.spring.boot.stomp.UserOnline;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Answers other nodes, and notes the broadcasts and events that arrive. */
@Component
@P2pService(name = "pricing", type = Pricing.class, metadata = "zone=eu", ordered = false)
public class Desk implements Pricing {

    private final List<Object> received = new CopyOnWriteArrayList<>();

    public List<Object> received() {
        return received;
    }

    @Override
    public Price price(String item) {
        return new Price(item, 250);
    }

    @P2pListener("offers")
    public void onOffer(Price offer, NodeId origin) {
        received.add(offer.item() + " from " + origin);
    }

    @P2pHandler(address = "discount", ordered = false)
    public Price discount(Price price) {
        return new Price(price.item(), price.cents() - 10);
    }

    @EventListener({NodeEvent.class, UserOnline.class, UserOffline.class, AuditApplicationEvent.class})
    public void on(Object event) {
        received.add(event);
    }
}
