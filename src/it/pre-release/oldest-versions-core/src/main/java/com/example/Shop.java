package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.FileDiscovery;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.wire.NodeId;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** What ShopApplication does, with the core alone. */
public class Shop {

    public static void main(String[] args) throws InterruptedException {
        BarrelP2p node = BarrelP2p.create(BarrelP2pConfig.builder()
                .nodeName(NodeId.of(property("node-name")))
                .dataDir(Path.of(property("data-dir")))
                .bindAddress(property("bind-address"))
                .advertiseHost(property("advertise-address"))
                .discovery(List.of(new FileDiscovery(Path.of(property("discovery.dir")))))
                .auth(AuthConfig.builder().cookie(Cookie.of(property("cookie"))).build())
                .build());
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));

        ReplicatedMap<String, String> greetings = node.maps().map("greetings", MapFormat.TEXT, MapFormat.TEXT);
        greetings.listen((sender, greeting) -> System.out.println("The map has " + greeting + " of " + sender));
        node.subscribe(PeerUp.class, up -> node.messaging().send(up.node(), "greeting", UTF_8.encode("hello")));
        node.messaging().handle("greeting", MessageHandler.consuming(message -> {
            String greeting = UTF_8.decode(message.payload()).toString();
            System.out.println(message.from() + " says " + greeting);
            greetings.put(message.from().value(), greeting);
        }));
        node.schedules()
                .schedule("report", Recurrence.every(Duration.ofSeconds(1)), run -> System.out.println("The job runs"));
        node.start();

        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        node.metrics().bindTo(registry);
        registry.forEachMeter(Meter::measure);
        System.out.println("The meters are bound: " + registry.getMeters().size());

        Thread.currentThread().join();
    }

    private static String property(String name) {
        return System.getProperty("barrel.p2p." + name);
    }
}
