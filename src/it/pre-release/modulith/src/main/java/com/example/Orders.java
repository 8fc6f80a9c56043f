package com.example;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
public class Orders {

    private final ApplicationEventPublisher events;

    Orders(ApplicationEventPublisher events) {
        this.events = events;
    }

    @Transactional
    public void complete(String order) {
        events.publishEvent(new OrderCompleted(order));
    }

    public record OrderCompleted(String order) {}
}
