package com.example.shop;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.event.DownReason;
import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.test.TestNode;
import io.barrel.p2p.wire.AuthFailure;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanInfo;
import javax.management.MBeanParameterInfo;
import javax.management.ObjectName;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The names that configurations, alerts and scripts are made of. Each file in {@code src/test/resources} lists those of
 * the release. The tests write today's to {@code target/names}, from where the next release takes them.
 */
class NamesTests extends ApplicationTest {

    private static final List<String> READS = List.of(
            "health/p2p",
            "p2p?onNode=*",
            "p2p/members",
            "p2p/views",
            "p2p/overlay",
            "p2p/connections",
            "p2p/paths",
            "p2p/events",
            "p2p/auth",
            "p2p/trust",
            "p2p/trust/guest@example",
            "p2p/revocations",
            "p2p/gossip",
            "p2p/services",
            "p2p/services/pricing",
            "p2p/streams",
            "p2p/scope",
            "p2p/leaders",
            "p2p/leaders/safe",
            "p2p/locks",
            "p2p/shards",
            "p2p/shards/shelves",
            "p2p/schedules",
            "p2p/schedules/sweep",
            "p2p/reminders",
            "p2p/reminders?name=calls",
            "p2p/reminders/queues?state=running",
            "p2p/maps",
            "p2p/maps/flags?search=o&limit=2",
            "p2p/caches",
            "p2p/caches/labels",
            "p2p/sync",
            "p2p/store",
            "p2p/database",
            "p2p/problems",
            "p2p/nothing");

    /** The keys of all responses so far, each after its request. */
    private final Set<String> keys = new TreeSet<>();

    @Test
    void propertiesKeepTheirDefaults() throws IOException {
        Set<String> properties = new TreeSet<>();
        for (Resource file : new PathMatchingResourcePatternResolver()
                .getResources("classpath*:META-INF/spring-configuration-metadata.json")) {
            for (JsonNode property :
                    JsonMapper.shared().readTree(file.getContentAsByteArray()).path("properties")) {
                String name = property.path("name").asString();
                if (name.startsWith("barrel.") || name.startsWith("management.") && name.contains(".p2p.")) {
                    JsonNode value = property.path("defaultValue");
                    properties.add(value.isMissingNode() ? name : name + " = " + value.asString(value.toString()));
                }
            }
        }

        assertKept("properties.txt", () -> properties);
    }

    @Test
    void metersKeepTheirTypesAndTags(@Autowired MeterRegistry registry) {
        Price tea = new Price("tea", 250);
        addPeer();
        done(template.publish("offers", tea));
        done(template.send(self(), "discount", tea));
        done(template.request(self(), "discount", tea, Price.class));

        assertKept(
                "meters.txt",
                () -> registry.getMeters().stream()
                        .map(Meter::getId)
                        .filter(meter -> meter.getName().startsWith("barrel."))
                        .filter(meter -> !dependsOnOtherTests(meter))
                        .map(meter -> meter.getTags().stream()
                                .map(tag -> " " + tag.getKey() + "=" + tag.getValue())
                                .collect(joining(
                                        "",
                                        meter.getType().name().toLowerCase(Locale.ROOT) + " " + meter.getName(),
                                        "")))
                        .toList());
    }

    /** Some timers appear only with their first use. */
    private static boolean dependsOnOtherTests(Meter.Id meter) {
        if (meter.getName().contains(".task.")) {
            return !"audit".equals(meter.getTag("name")) || "true".equals(meter.getTag("retry"));
        }
        if (meter.getName().endsWith(".duration") || meter.getTag("error") != null) {
            return !"ok".equals(meter.getTag("outcome")) || "client".equals(meter.getTag("role"));
        }
        return false;
    }

    @Test
    void jmxOperationsKeepTheirParameters() throws JMException {
        MBeanInfo endpoint = ManagementFactory.getPlatformMBeanServer()
                .getMBeanInfo(new ObjectName("org.springframework.boot:type=Endpoint,name=P2p"));

        assertKept(
                "operations.txt",
                () -> Stream.of(endpoint.getOperations())
                        .map(operation -> Stream.of(operation.getSignature())
                                .map(MBeanParameterInfo::getName)
                                .collect(joining(", ", operation.getName() + "(", ")")))
                        .toList());
    }

    @Test
    void reasonsKeepTheirCodes() {
        Set<String> codes = new TreeSet<>();
        Stream.of(AuthFailure.values()).forEach(reason -> codes.add("AuthFailure " + reason.word()));
        Stream.of(DownReason.values()).forEach(reason -> codes.add("DownReason " + reason.word()));
        Stream.of(MemberStatus.values()).forEach(status -> codes.add("MemberStatus " + status.word()));
        Stream.of(MessagingFailure.values()).forEach(reason -> codes.add("MessagingFailure " + reason.word()));
        Stream.of(StreamFailure.values()).forEach(reason -> codes.add("StreamFailure " + reason.word()));
        Stream.of(SuspicionReason.values()).forEach(reason -> codes.add("SuspicionReason " + reason.word()));

        assertKept("reasons.txt", () -> codes);
    }

    /** A key without a value is omitted, so this first gives the node something of everything to show. */
    @Test
    void endpointAndAuditEventsKeepTheirKeys(@Autowired ApplicationContext context, @Autowired LockProvider locks) {
        TestNode peer = addPeer();
        post("membership/join", Map.of("contact", peer.contact()));
        operateOnKeys();
        operateOnData();
        operateOnWork();
        locks.lock(new LockConfiguration(Instant.now(), "stocktaking", PATIENCE.multipliedBy(10), Duration.ZERO))
                .orElseThrow();
        cluster.crash(addPeer());

        try (ShardGroup shelves = joinShelves(ConcurrentHashMap.newKeySet());
                PeerStream stream = openEcho(peer)) {
            readAll();
            // This withdraws the services.
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            assertKept("endpoint.txt", this::readAll);
        } finally {
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        }

        post("schedules/sweep", Map.of("change", "interrupt"));
        post("reminders/queues", Map.of("reminder", "ada", "change", "interrupt"));
        post("leaders/safe", Map.of("abstain", "0s"));
        delete("locks/stocktaking");
        delete("trust/guest@example");
        delete("store/" + node.backups().files().get(0).name());
        assertKept(
                "audit.txt",
                () -> desk.received().stream()
                        .filter(AuditApplicationEvent.class::isInstance)
                        .map(event -> ((AuditApplicationEvent) event).getAuditEvent())
                        .flatMap(event -> event.getData().keySet().stream().map(key -> event.getType() + " " + key))
                        .toList());
    }

    private Set<String> readAll() {
        for (String path : READS) {
            ResponseEntity<JsonNode> response = send(HttpMethod.GET, path, Map.of());
            if (response.getStatusCode().value() != 404 || path.equals("p2p/nothing")) {
                addKeys("GET " + path + " ", response.getBody());
            }
        }
        return keys;
    }

    /** The node's own keys stand in for those of a guest. */
    private void operateOnKeys() {
        post(
                "trust/guest@example",
                Map.of("publicKey", post("rotate/prepare-identity", Map.of()).required("publicKey")));
        post("rotate/identity", Map.of());
        post(
                "trust-next/guest@example",
                Map.of("publicKey", post("rotate/prepare-identity", Map.of()).required("publicKey")));
        post("rotate/rollback-identity", Map.of());
        post("rotate/certificate", Map.of());
        post("rotate/rollback-certificate", Map.of());
        post("revocations/thief@example", Map.of("reason", "stolen"));
    }

    private void operateOnData() {
        office.label(new Price("milk", 120));
        post("caches/labels", Map.of("key", "tea"));
        post("maps/flags", Map.of("key", "logo", "valueBase64", "/9g="));
        // The status of an import with a refused line depends on the release.
        String lines = "{\"map\": \"flags\", \"key\": \"open\", \"value\": \"yes\"}\n{}";
        addKeys(
                "POST p2p/store/import ",
                send(HttpMethod.POST, "p2p/store/import", Map.of("lines", lines, "overwrite", true))
                        .getBody());
        post("store/backup", Map.of("force", true));
        post("store/export", Map.of("save", true, "marks", true, "removals", true));
    }

    /** Leaves a job that has failed, runs and is paused, and reminders that have failed, recur and run. */
    private void operateOnWork() {
        office.openSafe();
        eventually(
                () -> assertThat(node.schedules().jobs()).map(JobStatus::name).contains("sweep"));
        startSweep();
        post("schedules/sweep", Map.of("change", "interrupt"));
        eventually(() -> assertThat(sweep().lastRun()).isPresent());
        startSweep();
        post("schedules/sweep", Map.of("change", "pause"));
        done(reminders.schedule("calls", "mill", Reminder.in(Duration.ofDays(1)).attempts(1), "the mill"));
        post("reminders/calls", Map.of("reminder", "mill", "change", "now"));
        done(reminders.schedule("calls", "farm", Reminder.every(Duration.ofDays(7)), "the farm"));
        done(reminders.schedule("queues", "ada", Reminder.in(Duration.ZERO).attempts(1), "ada"));
    }

    private void startSweep() {
        post("schedules/sweep", Map.of("change", "now"));
        eventually(() -> assertThat(sweep().runningOn()).hasValue(self()));
    }

    private JobStatus sweep() {
        return node.schedules().jobs().stream()
                .filter(job -> job.name().equals("sweep"))
                .findAny()
                .orElseThrow();
    }

    private JsonNode post(String path, Map<String, ?> options) {
        ResponseEntity<JsonNode> response = send(HttpMethod.POST, "p2p/" + path, options);
        assertThat(response.getStatusCode().value())
                .as("%s: %s", path, response.getBody())
                .isEqualTo(200);
        addKeys("POST p2p/" + path + " ", response.getBody());
        return response.getBody();
    }

    private void delete(String path) {
        assertThat(send(HttpMethod.DELETE, "p2p/" + path, Map.of())
                        .getStatusCode()
                        .value())
                .as(path)
                .isEqualTo(204);
    }

    private ResponseEntity<JsonNode> send(HttpMethod method, String path, Map<String, ?> options) {
        RestClient.RequestBodySpec request =
                RestClient.create().method(method).uri("http://localhost:" + port + "/actuator/" + path);
        if (!options.isEmpty()) {
            request.contentType(MediaType.APPLICATION_JSON).body(options);
        }
        return request.retrieve()
                .onStatus(status -> true, (sent, received) -> {})
                .toEntity(JsonNode.class);
    }

    /** Adds the path of each value, such as {@code maps.entries}. The elements of an array share its path. */
    private void addKeys(String prefix, JsonNode json) {
        if (json.isArray()) {
            json.forEach(element -> addKeys(prefix, element));
        }
        json.properties().forEach(member -> {
            keys.add(prefix + member.getKey());
            if (!member.getKey().equals("metadata")) {
                addKeys(prefix + member.getKey() + ".", member.getValue());
            }
        });
    }

    private static void assertKept(String file, Supplier<Collection<String>> names) {
        eventually(() -> {
            Set<String> today = new TreeSet<>(names.get());
            Files.write(Files.createDirectories(Path.of("target/names")).resolve(file), today);
            List<String> released = Files.readAllLines(Path.of("src/test/resources", file));
            assertThat(released)
                    .isNotEmpty()
                    .filteredOn(name -> !today.contains(name))
                    .as("gone from " + file)
                    .isEmpty();
        });
    }
}
