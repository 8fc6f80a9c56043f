package io.barrel.p2p.replacement;

import io.barrel.p2p.event.AuthenticationFailed;
import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.PeerDown;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * A web application with maps and reminders, and default settings. An entry whose name begins with {@code r} is a
 * reminder, any other a key of one of two maps, because one map takes only 100,000 keys by default.
 */
@EnableAutoConfiguration
@RestController
class ReplicaApplication implements ApplicationRunner {

    private static final Logger log = LoggerFactory.getLogger(ReplicaApplication.class);
    private static final String TOPIC = "orders";

    private final List<ReplicatedMap<String, String>> maps;
    private final P2pReminders reminders;
    private final Set<String> left = ConcurrentHashMap.newKeySet();
    private volatile int entriesInRunner;

    ReplicaApplication(P2pMaps maps, P2pReminders reminders) {
        this.maps = List.of(maps.map("even", String.class, String.class), maps.map("odd", String.class, String.class));
        this.reminders = reminders;
    }

    public static void main(String[] args) {
        SpringApplication.run(ReplicaApplication.class, args);
    }

    @EventListener
    void listening(WebServerInitializedEvent event) {
        log.info("replica is up: see http://localhost:{}/", event.getWebServer().getPort());
    }

    /** Every stop is orderly, so nothing may look like a failure. */
    @EventListener
    void onEvent(NodeEvent event) {
        if (event instanceof MemberDown down && down.left()) {
            left.add(down.node().name());
        } else if (event instanceof MemberDown
                || event instanceof MemberSuspected
                || event instanceof AuthenticationFailed
                || (event instanceof PeerDown lost
                        && (lost.reason() == DownReason.NODEDOWN || lost.reason() == DownReason.REJECTED))) {
            log.error("A failure was reported: {}", event);
        }
    }

    @ReminderListener(TOPIC)
    void fire(String value) {
        log.error("A reminder has fired a day early: {}", value);
    }

    /** The replicas that were reported as having left, one on each line. */
    @GetMapping("/left")
    String left() {
        return String.join("\n", left);
    }

    @Override
    public void run(ApplicationArguments args) {
        entriesInRunner = maps.stream().mapToInt(ReplicatedMap::size).sum()
                + reminders.list(TOPIC).size();
    }

    @GetMapping("/entries-in-runner")
    int entriesInRunner() {
        return entriesInRunner;
    }

    /** Applies lines of {@code name=value}, where an empty value removes or cancels, and answers once acknowledged. */
    @PostMapping("/changes")
    void change(@RequestBody String lines, @RequestParam("afterMillis") long afterMillis) {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, afterMillis, TimeUnit.MILLISECONDS)
                .join();
        CompletableFuture.allOf(lines.lines()
                        .map(line -> line.split("=", -1))
                        .map(words -> change(words[0], words[1]).toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private CompletionStage<?> change(String name, String value) {
        if (name.startsWith("r")) {
            return value.isEmpty()
                    ? reminders.cancel(TOPIC, name)
                    : reminders.schedule(TOPIC, name, Reminder.in(Duration.ofDays(1)), value);
        }
        ReplicatedMap<String, String> map = maps.get(name.hashCode() & 1);
        return value.isEmpty() ? map.remove(name) : map.put(name, value);
    }

    /** All entries, as lines of {@code name=value}. */
    @GetMapping("/entries")
    String entries() {
        StringBuilder lines = new StringBuilder();
        maps.forEach(map -> map.snapshot().forEach((key, value) -> lines.append(key + "=" + value + "\n")));
        reminders
                .list(TOPIC)
                .forEach(one -> lines.append(one.name() + "=" + reminders.payload(one, String.class) + "\n"));
        return lines.toString();
    }
}
