package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.backup.Backups;
import io.barrel.p2p.backup.ExportOptions;
import io.barrel.p2p.backup.ImportMode;
import io.barrel.p2p.cache.Evictions;
import io.barrel.p2p.cache.KeyHash;
import io.barrel.p2p.event.PeerUp;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.file.FileTransfer;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.membership.Membership;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.path.Paths;
import io.barrel.p2p.path.PeerPath;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.JobStatus;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.schedule.Schedules;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.service.InstanceChoice;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.spring.boot.cache.P2pCaches;
import io.barrel.p2p.spring.boot.jdbc.P2pDataSource;
import io.barrel.p2p.spring.boot.messaging.MemberReply;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.shedlock.P2pLockProvider;
import io.barrel.p2p.spring.boot.stomp.StompSessions;
import io.barrel.p2p.spring.boot.stomp.UserOffline;
import io.barrel.p2p.spring.boot.stomp.UserOnline;
import io.barrel.p2p.stream.PeerStream;
import io.barrel.p2p.stream.Streams;
import io.barrel.p2p.test.TestNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.jdbc.core.JdbcTemplate;

/** Each feature of the starter, used once. */
class ShopTests extends ApplicationTest {

    private static final Price TEA = new Price("tea", 250);

    @Test
    void membersAreListedAndAnnounced(
            @Autowired Roster roster, @Autowired Membership membership, @Autowired BarrelP2pConfig config) {
        TestNode peer = addPeer();

        assertThat(node.scope()).isEqualTo(Scope.of("shop", "shop"));
        assertThat(config.retryAbove()).isEqualTo(32);
        assertThat(roster.member(self()).orElseThrow().metadata())
                .containsEntry("application", "shop")
                .containsEntry("region", "eu");
        eventually(() -> assertThat(membership.views().active()).hasSize(1));
        eventually(() -> assertThat(desk.received()).contains(new PeerUp(peer.name())));
    }

    @Test
    void broadcastsAndRequestsArrive(@Autowired PayloadWriter writer, @Autowired PayloadConverter converter)
            throws IOException {
        TestNode peer = addPeer();

        peer.p2p().gossip().publish("offers", writer.write(TEA, Price.class));
        ByteBuffer reply =
                done(peer.p2p().messaging().request(self(), "discount", writer.write(TEA, Price.class), PATIENCE));

        eventually(() -> assertThat(desk.received()).contains("tea from " + peer.name()));
        assertThat(converter.convert(reply, Price.class)).isEqualTo(new Price("tea", 240));
        assertThat(done(template.requestAll("discount", TEA, Price.class, PATIENCE)))
                .filteredOn(MemberReply::succeeded)
                .map(MemberReply::value)
                .containsExactly(new Price("tea", 240));
        assertThat(template.request(peer.name(), "discount", TEA, Price.class))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        MessagingException.class, e -> assertThat(e.failure()).isEqualTo(MessagingFailure.NO_HANDLER));
    }

    @Test
    void servicesAreFoundAndCalled(@Autowired P2pClients clients, @Autowired DiscoveryClient discovery) {
        ServiceRegistry elsewhere = addPeer().p2p().services();
        eventually(() -> assertThat(elsewhere.lookup("pricing"))
                .singleElement()
                .satisfies(instance -> assertThat(instance.metadata()).containsEntry("zone", "eu")));

        Pricing pricing = clients.client(Pricing.class, "pricing", PATIENCE, InstanceChoice.roundRobin());
        ByteBuffer reply = done(
                elsewhere.call("pricing", UTF_8.encode("{\"method\":\"price\",\"arguments\":[\"tea\"]}"), PATIENCE));

        assertThat(pricing.price("tea")).isEqualTo(TEA);
        assertThat(UTF_8.decode(reply).toString()).isEqualTo("{\"item\":\"tea\",\"cents\":250}");
        eventually(() -> assertThat(discovery.getInstances("shop"))
                .singleElement()
                .satisfies(instance -> assertThat(instance.getPort()).isEqualTo(port)));
    }

    @Test
    void streamsAndFilesArrive(@Autowired Streams streams, @Autowired Paths paths, @TempDir Path inbox)
            throws IOException {
        TestNode peer = addPeer();
        Map<String, String> files = new ConcurrentHashMap<>();
        new FileTransfer(peer.p2p().streams())
                .accept("receipts", inbox, 1_000, file -> files.put(file.name(), Files.readString(file.path())));

        try (PeerStream stream = openEcho(peer)) {
            stream.output().write("hello".getBytes(UTF_8));
            stream.output().close();
            assertThat(stream.input()).hasContent("hello");
        }
        new FileTransfer(streams)
                .send(peer.name(), "receipts", "may.txt", () -> new ByteArrayInputStream("paid".getBytes(UTF_8)));

        eventually(() -> assertThat(files).containsEntry("may.txt", "paid"));
        assertThat(done(paths.all())).map(PeerPath::node).contains(peer.name());
    }

    @RepeatedTest(2)
    void mapIsEmptyAtTheStartAndShared() {
        ReplicatedMap<String, String> copy = addPeer().p2p().maps().map("prices", MapFormat.TEXT, MapFormat.TEXT);
        ReplicatedMap<String, Price> prices = maps.map("prices", String.class, Price.class);
        assertThat(prices.snapshot()).isEmpty();
        List<String> changed = new CopyOnWriteArrayList<>();

        try (Subscription listening = prices.listen((key, price) -> changed.add(key))) {
            done(prices.putAll(Map.of("tea", TEA)));
            done(prices.put("offer", TEA, Duration.ofHours(1)));
            done(prices.putEphemeral("sample", TEA));
            eventually(() -> assertThat(changed).contains("tea", "offer", "sample"));
        }

        eventually(() -> assertThat(copy.snapshot()).containsOnlyKeys("tea", "offer", "sample"));
        done(copy.remove("offer"));
        eventually(() -> assertThat(prices.get("offer")).isEmpty());
    }

    @Test
    void propertiesFollowTheirMap(@Autowired Limits limits) {
        done(maps.map("properties", String.class, String.class).put("shop.limits.items", "4"));

        eventually(() -> assertThat(limits.getItems()).isEqualTo(4));
    }

    @Test
    void exportUndoesAMistake(@Autowired Backups backups) throws IOException {
        ReplicatedMap<String, Integer> stock = maps.map("stock", String.class, Integer.class);
        done(stock.put("tea", 3));
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        backups.export(ExportOptions.builder().marks(true).build(), export);
        done(stock.clear());

        backups.importLines(new ByteArrayInputStream(export.toByteArray()), ImportMode.OVERWRITE);

        eventually(() -> assertThat(stock.snapshot()).isEqualTo(Map.of("tea", 3)));
    }

    @Test
    void cachesAreEvictedFromAnyNode(@Autowired P2pCaches caches) {
        Evictions elsewhere = addPeer().p2p().evictions();
        Cache rates = caches.wrap(new ConcurrentMapCacheManager()).getCache("rates");
        eventually(() -> {
            rates.put("euro", 1);
            assertThat(rates.get("euro")).isNotNull();
            assertThat(office.label(TEA)).isEqualTo(office.label(TEA));
        });
        int first = office.label(TEA);

        office.discardLabel(TEA);
        done(elsewhere.evict("rates", KeyHash.of("euro")));

        assertThat(office.label(TEA)).isGreaterThan(first);
        eventually(() -> assertThat(rates.get("euro")).isNull());
    }

    @Test
    void reminderFollowsItsTransactionAndTakesEffectOnce() {
        assertThatIllegalArgumentException().isThrownBy(() -> office.order(new Price("gift", -1)));
        office.order(TEA);

        eventually(() -> assertThat(office.journal())
                .filteredOn(line -> line.startsWith("billed"))
                .containsExactly("billed tea"));
    }

    @Test
    void reminderIsFiredEarlyBacksOffAndIsCancelled() {
        done(reminders.schedule("calls", "dairy", Reminder.in(Duration.ofDays(1)), "the dairy"));

        assertThat(done(reminders.fireNow("calls", "dairy"))).isTrue();

        eventually(() -> assertThat(reminders.find("calls", "dairy").flatMap(ReminderStatus::lastRun))
                .isPresent());
        ReminderStatus failed = reminders.find("calls", "dairy").orElseThrow();
        assertThat(reminders.payload(failed, String.class)).isEqualTo("the dairy");
        assertThat(Duration.between(
                        failed.lastRun().orElseThrow().startedAt(),
                        failed.next().orElseThrow()))
                .hasHours(1);
        assertThat(done(reminders.cancel("calls", "dairy"))).isEqualTo(Cancelled.WAITING);
    }

    @Test
    void jobsRunOnScheduleAndOnDemand(@Autowired Schedules schedules) {
        eventually(() -> assertThat(schedules.jobs()).map(JobStatus::name).contains("audit", "inventory", "sweep"));

        done(schedules.runNow("inventory"));

        eventually(() -> assertThat(office.journal())
                .contains("counted")
                .filteredOn(line -> line.startsWith("audit"))
                .isNotEmpty()
                .doesNotHaveDuplicates());
    }

    @Test
    void leaderHasALeaseAndAFence(@Autowired LeaderElection leaders, @Autowired @P2pDataSource DataSource orders) {
        long term = office.openSafe().orElseThrow();

        eventually(() -> assertThat(leaders.leader("safe").map(Leader::node)).hasValue(self()));
        assertThat(new JdbcTemplate(orders).queryForList("select term from p2p_lease", Long.class))
                .contains(term);
        assertThat(office.journal()).contains("opened the safe");
    }

    @Test
    void onlyMemberOfAShardGroupHoldsAllPartitions() {
        Set<Integer> held = ConcurrentHashMap.newKeySet();

        try (ShardGroup shelves = joinShelves(held)) {
            eventually(() -> assertThat(held).hasSize(4).contains(shelves.partition("tea")));
        }
    }

    @Test
    void lockedTaskIsSkippedWhileItsLockIsHeld(@Autowired LockProvider provider) {
        office.sendDigest();
        office.sendDigest();

        assertThat(provider).isInstanceOf(P2pLockProvider.class);
        assertThat(office.journal()).containsOnlyOnce("sent the digest");
    }

    @Test
    void userIsAnnouncedAndItsSessionClosed(@Autowired StompSessions sessions) {
        CompletableFuture<Integer> closed = new CompletableFuture<>();
        WebSocket.Listener browser = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
                closed.complete(status);
                return closed;
            }
        };
        done(HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(URI.create("ws://localhost:" + port + "/chat?ada"), browser)
                .thenCompose(socket -> socket.sendText("CONNECT\naccept-version:1.2\n\n\0", true)));
        eventually(() -> assertThat(desk.received()).contains(new UserOnline("ada")));

        assertThat(done(sessions.closeUser("ada")).closed()).isOne();

        assertThat(done(closed)).isEqualTo(1008);
        eventually(() -> assertThat(desk.received()).contains(new UserOffline("ada")));
    }
}
