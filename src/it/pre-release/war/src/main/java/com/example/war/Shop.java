package com.example.war;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.wire.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListSet;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Uses the features of the node, from request threads where it can. */
@RestController
@ConditionalOnBooleanProperty(name = "barrel.p2p.enabled", matchIfMissing = true)
class Shop {

    record Visit(String name) {}

    private final Set<String> seen = new ConcurrentSkipListSet<>();
    private final BarrelP2p node;
    private final P2pTemplate template;
    private final P2pReminders reminders;
    private final ReplicatedMap<String, Visit> visits;
    private final Prices prices;

    Shop(BarrelP2p node, P2pTemplate template, P2pReminders reminders, P2pMaps maps, Prices prices) {
        this.node = node;
        this.template = template;
        this.reminders = reminders;
        this.visits = maps.map("visits", String.class, Visit.class);
        this.prices = prices;
        node.streams().accept("catalog", stream -> stream.output().write("stream".getBytes(UTF_8)));
        node.leaders().campaign("shop");
    }

    /** Fails unless another node answers. */
    @PostMapping("/visits/{name}")
    String visit(@PathVariable String name) throws IOException {
        // Before the cluster is known, this call waits on threads of its own.
        node.services().cast("nobody", ByteBuffer.allocate(0));
        NodeId self = node.node().orElseThrow().self().node();
        NodeId peer = node.roster().members().stream()
                .filter(member -> member.status() == MemberStatus.ALIVE)
                .map(Member::node)
                .filter(member -> !member.equals(self))
                .findFirst()
                .orElseThrow();
        Visit visit = new Visit(name);
        join(visits.put(name, visit));
        join(template.publish("visits", visit));
        join(reminders.schedule("thanks", name, Reminder.in(Duration.ZERO), visit));
        prices.of(name);
        prices.change(name);
        try (PeerStream stream = join(node.streams().open(peer, "catalog"))) {
            return join(template.request(peer, "greet", visit, String.class)) + ", "
                    + new String(stream.input().readAllBytes(), UTF_8);
        }
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @GetMapping("/visits/{name}")
    String visited(@PathVariable String name) {
        return visits.get(name).map(Visit::name).orElse("unknown");
    }

    @GetMapping("/seen")
    String seen() {
        return String.join(",", seen);
    }

    @P2pHandler("greet")
    String greet(Visit visit) {
        return "hello " + visit.name();
    }

    @P2pListener("visits")
    void on(Visit visit) {
        seen.add("broadcast " + visit.name());
    }

    @ReminderListener("thanks")
    void thank(Visit visit) {
        seen.add("reminder " + visit.name());
    }

    @P2pScheduled(name = "inventory", fixedRate = "1s")
    void count() {
        seen.add("job");
    }
}
