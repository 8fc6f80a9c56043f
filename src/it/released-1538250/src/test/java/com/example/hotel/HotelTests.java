package com.example.hotel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import com.example.hotel.HotelApplication.Room;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.backup.BackupFile;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.JobOperationException;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.store.SyncState;
import io.barrel.p2p.store.Synchronization;
import io.barrel.p2p.test.P2pTest;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.management.MBeanFeatureInfo;
import javax.management.ObjectName;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The application on its embedded database. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"spring.jmx.enabled=true", "barrel.p2p.jdbc.enabled=true"})
@P2pTest
class HotelTests {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Autowired
    private BarrelP2p node;

    @Autowired
    private Reception reception;

    @Autowired
    private P2pMaps maps;

    @LocalServerPort
    private int port;

    private final HttpClient http = HttpClient.newHttpClient();

    @BeforeEach
    void awaitSynchronization(@Autowired Synchronization synchronization) throws InterruptedException {
        assertThat(synchronization.await(PATIENCE)).isTrue();
    }

    @Test
    void nodeHasItsScopeAndNoFailure() {
        assertThat(node.scope()).isEqualTo(Scope.of("hotel", "hotel"));
        assertThat(node.nameConflicts()).isEmpty();
        assertThat(node.failure()).isEmpty();
        assertThat(node.synchronization().status().state()).isEqualTo(SyncState.SYNCHRONIZED);
    }

    @Test
    void remindersFollowTheTransactionAndTakeEffectOnce(@Autowired P2pReminders reminders) {
        Reminder now = Reminder.in(Duration.ZERO).timeout(PATIENCE);
        assertThatIllegalArgumentException().isThrownBy(() -> reception.book("eve", now, -1));
        reception.book("ada", now, 120);
        reception.book("bob", Reminder.in(Duration.ofDays(1)), 80);
        eventually(() -> assertThat(reminders.find("bills", "bob")).isPresent());
        reception.cancel("bob");

        eventually(() -> assertThat(reminders.find("bills", "bob")).isEmpty());
        eventually(() -> assertThat(reception.journal())
                .filteredOn(line -> line.contains(" pays "))
                .containsExactly("ada pays 120"));
    }

    @Test
    void exclusiveWorkHasALease(@Autowired JdbcTemplate jdbc) {
        long term = reception.openSafe().orElseThrow();

        assertThat(jdbc.queryForList("select term from p2p_lease", Long.class)).contains(term);
        eventually(() -> assertThat(reception.journal())
                .anyMatch(line -> line.startsWith("audit"))
                .doesNotHaveDuplicates());
    }

    @Test
    void jobIsInterruptedPausedAndResumed(@Autowired Schedules schedules) {
        eventually(() -> assertThat(reception.journal()).contains("washing"));
        done(schedules.interrupt("laundry"));
        eventually(() -> assertThat(schedules.jobs())
                .anyMatch(job -> job.name().equals("laundry") && job.lastRun().isPresent()));

        done(schedules.pause("laundry"));
        eventually(() ->
                assertThat(schedules.jobs()).anyMatch(job -> job.pausedSince().isPresent()));
        done(schedules.resume("laundry"));
        eventually(() ->
                assertThat(schedules.jobs()).noneMatch(job -> job.pausedSince().isPresent()));
        assertThat(schedules.runNow("spa"))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        JobOperationException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(JobOperationException.Reason.UNKNOWN_JOB));
    }

    @Test
    void exportAndBackupUndoAMistake(@Autowired Backups backups) throws IOException {
        ReplicatedMap<String, Integer> beds = maps.map("beds", String.class, Integer.class);
        List<String> changed = new CopyOnWriteArrayList<>();
        beds.listen("101", (key, value) -> changed.add(key));
        done(beds.putAll(Map.of("101", 1, "102", 2)));
        eventually(() -> assertThat(changed).containsOnly("101"));
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        backups.export(ExportOptions.DEFAULT, export);
        BackupFile backup = backups.backup();
        done(beds.clear());

        assertThat(backups.importFile(backup.name(), ImportMode.KEEP_VERSIONS).superseded())
                .isGreaterThanOrEqualTo(2);
        assertThat(backups.importLines(new ByteArrayInputStream(export.toByteArray()), ImportMode.OVERWRITE)
                        .refusals())
                .isEmpty();
        eventually(() -> assertThat(beds.snapshot()).isEqualTo(Map.of("101", 1, "102", 2)));
        backups.delete(backup.name());
    }

    @Test
    void ownCacheManagerGetsEvictions(@Autowired CacheManager caches) throws Exception {
        Cache rates = caches.getCache("rates");
        Room room = new Room("101", "sea");
        eventually(() -> {
            rates.put(room, 120);
            assertThat(rates.get(room)).isNotNull();
        });

        post("caches?name=rates", "{}");

        eventually(() -> assertThat(rates.get(room)).isNull());
    }

    @Test
    void endpointHasItsKeysAndOperations() throws Exception {
        reception.book("dee", Reminder.in(Duration.ofDays(1)), 90);
        assertThat(Names.keys(post("store/backup", "{}"))).contains("file", "path", "bytes");
        String line = "{\"map\": \"flags\", \"key\": \"spa\", \"value\": \"open\"}";
        assertThat(post(
                                "store/import",
                                JsonMapper.shared().writeValueAsString(Map.of("lines", line, "overwrite", true)))
                        .path("imported")
                        .asInt())
                .isOne();

        ShardOptions options = ShardOptions.builder()
                .partitions(4)
                .acquireThreads(2)
                .releaseThreads(2)
                .build();
        try (ShardGroup floors = node.shards().join("floors", options, new Idle())) {
            eventually(() -> assertThat(floors.held()).hasSize(4));
            for (String keys : Names.lines("endpoint.txt")) {
                List<String> words = List.of(keys.split(" "));
                eventually(() -> assertThat(Names.keys(send(request(words.get(0)))))
                        .as(words.get(0))
                        .containsAll(words.subList(1, words.size())));
            }
        }
        ObjectName endpoint = new ObjectName("org.springframework.boot:type=Endpoint,name=P2p");
        assertThat(ManagementFactory.getPlatformMBeanServer()
                        .getMBeanInfo(endpoint)
                        .getOperations())
                .extracting(MBeanFeatureInfo::getName)
                .containsAll(Names.lines("operations.txt"));
    }

    @Test
    void metersAndPropertiesAreThere(@Autowired MeterRegistry registry) throws IOException {
        assertThat(Names.meters(registry)).containsAll(Names.lines("meters.txt"));
        assertThat(Names.properties()).containsAll(Names.lines("properties.txt"));
    }

    private static final class Idle implements ShardListener {

        @Override
        public void acquired(int partition, Fence fence) {}

        @Override
        public void releasing(int partition) {}

        @Override
        public void lost(int partition) {}
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://localhost:" + port + path));
    }

    private JsonNode post(String path, String body) throws IOException, InterruptedException {
        return send(request("/actuator/p2p/" + path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private JsonNode send(HttpRequest.Builder request) throws IOException, InterruptedException {
        String body =
                http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
        return JsonMapper.shared().readTree(body);
    }

    private static <T> T done(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).untilAsserted(assertion);
    }
}
