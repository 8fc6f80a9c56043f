package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.event.ServiceDown;
import io.barrel.p2p.event.ServiceRegistered;
import io.barrel.p2p.event.ServiceUnregistered;
import io.barrel.p2p.event.ServiceUpdated;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;

/**
 * Publishes a {@link HeartbeatEvent} when web endpoints are added, changed or removed, so that Spring Cloud notices it.
 * The event's value is a number that grows with each change. Called on the thread of the node's events.
 */
public final class HeartbeatPublisher {

    private final ApplicationEventPublisher publisher;
    private final AtomicLong changes = new AtomicLong();

    /** Publishes through the given publisher. */
    public HeartbeatPublisher(ApplicationEventPublisher publisher) {
        this.publisher = publisher;
    }

    @EventListener
    void on(ServiceRegistered event) {
        changed(event.service());
    }

    @EventListener
    void on(ServiceUpdated event) {
        changed(event.service());
    }

    @EventListener
    void on(ServiceUnregistered event) {
        changed(event.service());
    }

    @EventListener
    void on(ServiceDown event) {
        changed(event.service());
    }

    private void changed(String service) {
        if (WebServiceNames.application(service) != null) {
            publisher.publishEvent(new HeartbeatEvent(this, changes.incrementAndGet()));
        }
    }
}
