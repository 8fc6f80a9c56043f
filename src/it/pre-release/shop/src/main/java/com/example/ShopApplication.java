package com.example;

import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.event.EventListener;

/** Uses a message, a map and a job, and logs the lines that support.groovy waits for. */
@SpringBootApplication
public class ShopApplication {

    private static final Logger log = LoggerFactory.getLogger(ShopApplication.class);

    private final P2pTemplate template;
    private final ReplicatedMap<String, String> greetings;

    ShopApplication(P2pTemplate template, P2pMaps maps) {
        this.template = template;
        greetings = maps.map("greetings", String.class, String.class);
        greetings.listen((sender, greeting) -> log.info("The map has {} of {}", greeting, sender));
    }

    public static void main(String[] args) {
        SpringApplication.run(ShopApplication.class, args);
    }

    @EventListener
    void on(PeerUp event) {
        template.send(event.node(), "greeting", "hello");
    }

    @P2pHandler("greeting")
    void on(String greeting, NodeId sender) {
        log.info("{} says {}", sender, greeting);
        greetings.put(sender.value(), greeting);
    }

    @P2pScheduled(name = "report", fixedRate = "1s")
    void report() {
        log.info("The job runs");
    }
}
