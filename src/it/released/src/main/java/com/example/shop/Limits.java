package com.example.shop;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Component;

/** Follows the map of properties. */
@Component
@ConfigurationProperties("shop.limits")
public class Limits {

    private volatile int items = 1;

    public int getItems() {
        return items;
    }

    public void setItems(int items) {
        this.items = items;
    }
}
