package io.barrel.p2p.spring.boot.example;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

@Component
class ClusterNews {

    private static final Logger log = LoggerFactory.getLogger(ClusterNews.class);

    private final P2pTemplate template;

    ClusterNews(P2pTemplate template) {
        this.template = template;
    }

    @EventListener
    void on(MemberUp event) {
        log.info("{} is here", event.node());
        template.send(event.node(), "greeting", "hello");
    }

    @P2pHandler("greeting")
    void on(String greeting, NodeId sender) {
        log.info("{} says {}", sender, greeting);
    }

    @EventListener
    void on(MemberDown event) {
        log.info("{} is gone: {}", event.node(), event.left() ? "left" : "failed");
    }
}
