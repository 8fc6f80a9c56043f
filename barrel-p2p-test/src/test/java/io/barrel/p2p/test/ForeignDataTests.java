package io.barrel.p2p.test;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.AdoptionConfig;
import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.io.disk.DataOwner;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryNetwork;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.database.MemoryDatabase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories and tables that start with another cluster name or cookie. Cookies are named current first. */
@Tag("long")
class ForeignDataTests {

    private static final Duration LONG = Duration.ofMinutes(15);
    private static final Map<String, String> PRICES = Map.of("tea", "9");

    @TempDir
    private Path base;

    private final MemoryNetwork network = new MemoryNetwork(1);
    private final Map<String, MemoryHost> hosts = new TreeMap<>();
    private final Map<String, BarrelP2p> running = new TreeMap<>();

    /** The nodes on which a reminder has fired. */
    private final List<String> mailed = new ArrayList<>();

    private String clusterName = "shop";
    private String adopted = "";
    private @Nullable MemoryDatabase database;

    @AfterEach
    void stopAll() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    @Test
    void directoryOfAnotherClusterNameRefusesTheStartUntilItIsAdopted() {
        fill(serve("a", "secret"));
        clusterName = "store";
        adopted = "shop/0000";

        assertThatExceptionOfType(NodeStartException.class)
                .isThrownBy(() -> start("a", "secret"))
                .withMessageContaining("cluster 'shop'")
                .satisfies(refusal -> adopted = formerOwner(refusal.remedy()));

        assertThat(prices(serve("a", "secret")).snapshot()).isEqualTo(PRICES);
        clusterName = "shed";
        assertThatExceptionOfType(NodeStartException.class)
                .as("the setting that is left behind adopts nothing else")
                .isThrownBy(() -> start("a", "secret"))
                .withMessageContaining("cluster 'store'");
    }

    @Test
    void adoptedSnapshotIsNoLongerACopyOfProduction() {
        BarrelP2p production = serve("p", "production");
        acknowledge(prices(production).put("tea", "9"));
        serve("s", "production", "p");
        serve("t", "production", "p");
        stop("p");
        stop("t");
        adopted = DataOwner.of(
                        "shop",
                        AuthConfig.builder().cookie(Cookie.of("production")).build())
                .id();
        start("s", "staging");
        BarrelP2p staging = serve("t", "staging", "s");
        assertThat(prices(staging).snapshot()).isEqualTo(PRICES);
        acknowledge(prices(staging).clear());
        network.time().advance(LONG);
        assertThat(staging.problems().current()).isEmpty();
        stop("s");
        stop("t");
        adopted = "";
        production = serve("p", "production");

        BarrelP2p moved = start("s", "production", "p");
        network.time().advance(LONG);

        assertThat(isSynchronized(moved)).isFalse();
        assertThat(prices(production).snapshot()).isEqualTo(PRICES);
    }

    @Test
    void jobsAreEntriesToo() {
        serve("a", "secret").schedules().schedule("report", Recurrence.every(Duration.ofMinutes(1)), tick -> {});
        network.time().advance(Duration.ofMinutes(2));
        clusterName = "store";

        assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> start("a", "secret"));
    }

    @Test
    void directoryWithoutEntriesTakesAnyNameAndCookie() {
        serve("a", "secret");
        clusterName = "store";

        fill(serve("a", "another"));

        assertThat(prices(serve("a", "another")).snapshot()).isEqualTo(PRICES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dataOfThePublicCookieAdoptsTheFirstSecretOnly(boolean withDatabase) {
        database = withDatabase ? newDatabase() : null;
        fill(serve("a", "barrel_p2p"));

        assertThat(prices(serve("a", "first barrel_p2p")).snapshot()).isEqualTo(PRICES);

        assertUnused(start("a", "second barrel_p2p"));
    }

    @Test
    void stagingHostBringsNothingIntoProductionAndTakesNothing() {
        BarrelP2p production = serve("p", "production");
        fill(production);
        BarrelP2p staging = serve("s", "staging");
        acknowledge(prices(staging).clear());
        acknowledge(prices(staging).put("test", "0"));
        acknowledge(staging.reminders().schedule("mail", "test", Reminder.in(Duration.ofMinutes(1))));

        BarrelP2p moved = start("s", "production", "p");
        CompletionStage<?> early = prices(moved).put("early", "0");
        await(() -> !moved.membership().views().active().isEmpty());
        acknowledge(prices(production).put("tea", "9"));
        network.time().advance(LONG);

        assertThat(early.toCompletableFuture()).isCompletedExceptionally();
        assertThat(isSynchronized(moved)).isFalse();
        assertThat(prices(production).snapshot()).isEqualTo(PRICES);
        assertThat(mailed).containsExactly("p");
        assertThat(production.problems().current()).isEmpty();

        stop("p");
        assertThat(prices(serve("s", "staging")).snapshot()).isEqualTo(Map.of("test", "0"));
    }

    @Test
    void stagingHostHandsNothingOver() {
        BarrelP2p production = serve("p", "production");
        fill(serve("s", "staging"));

        BarrelP2p moved = start("s", "production", "p");
        await(() -> !moved.membership().views().active().isEmpty());
        stop("s");

        assertThat(prices(production).snapshot()).isEmpty();
    }

    @Test
    void snapshotsOfProductionDoNotVouchForEachOther() {
        fill(serve("a", "production"));
        serve("b", "production", "a");
        stopAll();

        BarrelP2p a = start("a", "staging");
        BarrelP2p b = start("b", "staging", "a");
        BarrelP2p empty = start("c", "staging", "a");
        assertUnused(a);
        assertUnused(b);
        assertThat(prices(empty).snapshot()).isEmpty();

        adopted = formerOwner(problems(a));
        serve("a", "staging", "b");
        await(() -> !mailed.isEmpty());
        network.time().advance(LONG);
        assertThat(isSynchronized(b)).as("each snapshot is adopted on purpose").isFalse();
        assertThat(prices(serve("b", "staging", "a")).snapshot()).isEqualTo(PRICES);
    }

    @Test
    void onlySeedNodeWithAMistypedCookieWaitsUntilThatIsCorrected() {
        fill(serve("seed", "secret"));
        serve("b", "secret", "seed");
        stopAll();

        assertUnused(start("seed", "secert"));

        start("b", "secret", "seed");
        assertThat(prices(serve("seed", "secret")).snapshot()).isEqualTo(PRICES);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "new old,new",
                "old new,new old,new",
                "new old,old",
                "new old,old,new",
                "mistyped old,new old,new",
                "newer new old,newer"
            })
    void rotationNeedsNoOtherNode(String steps) {
        database = newDatabase();
        fill(serve("a", "old"));

        for (String cookies : steps.split(",", -1)) {
            assertThat(prices(serve("a", cookies)).snapshot()).isEqualTo(PRICES);
        }
    }

    @Test
    void nodeThatMissedARotationIsAcceptedByAMemberOnce() {
        fill(serve("a", "old"));
        serve("b", "old", "a");
        stop("b");
        serve("a", "new old");
        acknowledge(prices(serve("a", "new")).remove("tea"));

        BarrelP2p b = start("b", "new", "a");
        acknowledge(prices(b).put("early", "1"));
        await(() -> isSynchronized(b));

        assertThat(prices(b).snapshot()).isEqualTo(Map.of("early", "1"));
        assertThat(problems(b)).isEmpty();
        stopAll();
        assertThat(prices(serve("b", "new")).snapshot()).isEqualTo(Map.of("early", "1"));
    }

    @Test
    void tablesAcceptADirectoryThatMissedARotation() {
        database = newDatabase();
        fill(serve("a", "old"));
        stop("a");
        serve("b", "new old");
        serve("b", "new");
        stop("b");

        assertThat(prices(serve("a", "new")).snapshot()).containsAllEntriesOf(PRICES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void dumpOfProductionIsNotUsedUntilItIsAdopted(boolean downAtTheStart) {
        MemoryDatabase production = newDatabase();
        database = production;
        fill(serve("p", "production"));
        stop("p");
        MemoryDatabase dump = production.copy();
        database = dump;

        dump.unreachable = node -> downAtTheStart;
        BarrelP2p staging = start("s", "staging");
        prices(staging).put("test", "0");
        network.time().advance(Duration.ofMinutes(1));
        dump.unreachable = node -> false;

        assertUnused(staging);
        assertThat(dump.rows()).isEqualTo(production.rows());
        adopted = formerOwner(problems(staging));
        assertThat(prices(serve("s", "staging")).snapshot()).containsAllEntriesOf(PRICES);

        stop("s");
        adopted = "";
        assertThat(prices(serve("t", "staging")).snapshot()).containsAllEntriesOf(PRICES);
    }

    @Test
    void runningNodeKeepsTablesThatAreRestoredFromBeforeARotation() {
        MemoryDatabase tables = newDatabase();
        database = tables;
        fill(serve("a", "old"));
        Runnable restore = tables.backup();
        serve("a", "new old");
        acknowledge(prices(serve("a", "new")).put("tea", "9"));
        network.time().advance(Duration.ofMinutes(1));

        restore.run();
        network.time().advance(Duration.ofMinutes(1));
        stop("a");

        assertThat(prices(serve("b", "new")).snapshot()).isEqualTo(PRICES);
    }

    private MemoryDatabase newDatabase() {
        MemoryDatabase tables = new MemoryDatabase();
        tables.wallMillis = host("database").clock()::millis;
        return tables;
    }

    /** Stores a price, and a reminder that is due in five minutes. */
    private void fill(BarrelP2p node) {
        acknowledge(prices(node).put("tea", "9"));
        acknowledge(node.reminders().schedule("mail", "customer", Reminder.in(Duration.ofMinutes(5))));
    }

    private void assertUnused(BarrelP2p node) {
        network.time().advance(LONG);
        assertThat(mailed).isEmpty();
        assertThat(isSynchronized(node)).isFalse();
        assertThat(node.reminders().find("mail", "customer")).isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> prices(node).get("tea"));
        assertThat(problems(node)).contains("another cookie", "barrel.p2p.adopt-data-of=shop/");
    }

    private static String problems(BarrelP2p node) {
        return node.problems().current().stream().map(String::valueOf).collect(Collectors.joining("\n"));
    }

    private static String formerOwner(String message) {
        Matcher setting = Pattern.compile("adopt-data-of=(\\w+/\\w+)").matcher(message);
        assertThat(setting.find()).as(message).isTrue();
        return setting.group(1);
    }

    private BarrelP2p serve(String name, String cookies, String... seeds) {
        BarrelP2p node = start(name, cookies, seeds);
        await(() -> isSynchronized(node));
        return node;
    }

    /** Starts a node with the disk that it had, after stopping it if it runs. */
    private BarrelP2p start(String name, String cookies, String... seeds) {
        stop(name);
        MemoryHost host = host(name);
        host.revive();
        List<Cookie> all = Stream.of(cookies.split(" ", -1)).map(Cookie::of).toList();
        BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                .nodeName(NodeId.of(name + "@test"))
                .clusterName(clusterName)
                .dataDir(base.resolve(name))
                .contactNodes(
                        Stream.of(seeds).map(seed -> host(seed).toString()).toList())
                .with(AdoptionConfig.of(adopted))
                .auth(AuthConfig.builder()
                        .cookie(all.get(0))
                        .previousCookies(all.subList(1, all.size()))
                        .build());
        host.configure(config);
        MemoryDatabase tables = database;
        if (tables != null) {
            config.with(new SharedStoreConfig(
                    () -> tables.of(0),
                    Duration.ofMinutes(2),
                    () -> new SharedStoreConfig.Policy(null, true),
                    new SharedStoreView()));
        }
        BarrelP2p node = BarrelP2p.create(config.build(), host);
        node.start();
        running.put(name, node);
        node.reminders().handle("mail", occurrence -> mailed.add(name));
        return node;
    }

    private MemoryHost host(String name) {
        PeerAddress next = new PeerAddress("10.0.0." + (hosts.size() + 1), 9100);
        return hosts.computeIfAbsent(name, unknown -> network.host(next));
    }

    private void stop(String name) {
        if (running.containsKey(name)) {
            requireNonNull(running.remove(name)).close();
        }
    }

    private void acknowledge(CompletionStage<?> write) {
        CompletableFuture<?> result = write.toCompletableFuture();
        await(result::isDone);
        assertThat(result).isCompleted();
    }

    private void await(BooleanSupplier condition) {
        assertThat(network.time().advanceUntil(condition, LONG)).isTrue();
    }

    private static ReplicatedMap<String, String> prices(BarrelP2p node) {
        return node.maps().map("prices", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static boolean isSynchronized(BarrelP2p node) {
        return node.synchronization().status().hasBeenSynchronized();
    }
}
