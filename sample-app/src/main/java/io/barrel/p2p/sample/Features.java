package io.barrel.p2p.sample;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.stereotype.Component;

/** Feature flags: properties that {@link FeatureController} changes at run time. The setter is called on each node. */
@Component
@ConfigurationProperties("features")
class Features {

    private final EventFeed feed;
    private volatile boolean sale;

    Features(EventFeed feed) {
        this.feed = feed;
    }

    /** Whether prices are lower. */
    public boolean isSale() {
        return sale;
    }

    public void setSale(boolean sale) {
        this.sale = sale;
        feed.touch();
    }
}
