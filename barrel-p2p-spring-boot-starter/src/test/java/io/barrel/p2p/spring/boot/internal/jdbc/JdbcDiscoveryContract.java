package io.barrel.p2p.spring.boot.internal.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.zaxxer.hikari.HikariDataSource;
import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Discovery through p2p_node, on a pool with auto-commit off. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class JdbcDiscoveryContract {

    private final HikariDataSource pool = new HikariDataSource();
    private final Database database = new Database(pool, () -> null, "p2p_", () -> "shop");
    private volatile boolean settled;

    abstract String newDatabase();

    @BeforeAll
    void createTable() {
        pool.setJdbcUrl(newDatabase());
        pool.setAutoCommit(false);
        pool.setMaximumPoolSize(4);
        new Schema(database).create("p2p_node");
    }

    @BeforeEach
    void clear() {
        settled = false;
        update("delete from p2p_node");
    }

    @AfterAll
    void closePool() {
        pool.close();
    }

    @Test
    void nodesFindEachOtherUntilTheyWithdraw() throws IOException {
        JdbcDiscovery a = started("a");
        assertThat(a.contacts()).isEmpty();
        JdbcDiscovery b = started("b");
        assertThat(a.contacts())
                .containsExactly(new Contact(peer("b").node(), peer("b").address()));
        assertThat(a.status()).isEqualTo(new JdbcDiscovery.Status(true, 1, null));

        b.withdraw(peer("b").node());

        assertThat(found(b)).containsExactly("a");
        assertThat(rows()).containsExactly("a@h");
    }

    @Test
    void clustersAndNamesThatDifferInCaseAreDistinct() throws IOException {
        new JdbcDiscovery(new Database(pool, () -> null, "p2p_", () -> "Shop"), settings(() -> false))
                .announce(peer("other"));
        started("A");

        assertThat(found(started("a"))).containsExactly("A");
    }

    @Test
    void longestNameAndAddressFit() throws IOException {
        Peer longest = new Peer(NodeId.of("n".repeat(253) + "@h"), new PeerAddress(":".repeat(255), 65_535));
        backend().announce(longest);

        assertThat(started("a").contacts()).containsExactly(new Contact(longest.node(), longest.address()));
    }

    @Test
    void successorOfTheSameNameKeepsItsRowWhenTheFormerNodeStops() throws IOException {
        JdbcDiscovery former = started("a");
        PeerAddress moved = new PeerAddress("127.0.0.1", 2);
        backend().announce(new Peer(peer("a").node(), moved));

        former.withdraw(peer("a").node());

        assertThat(started("b").contacts()).extracting(Contact::address).containsExactly(moved);
    }

    @Test
    void expiredRowIsNotDialledAndIsDeletedUnlessItWasRenewed() throws IOException {
        started("dead");
        JdbcDiscovery alive = started("alive");
        age("dead", NodeRegistry.EXPIRY);
        age("alive", NodeRegistry.EXPIRY);
        alive.announce(peer("alive"));
        JdbcDiscovery a = started("a");

        assertThat(found(a)).containsExactly("alive");
        assertThat(a.refresh(NodeRegistry.Update.RENEW_AND_PRUNE)).isTrue();
        assertThat(rows()).containsExactlyInAnyOrder("a@h", "alive@h");
    }

    @Test
    void rowIdentifiesTheLatestProcessOfItsName() throws IOException {
        started("a");
        JdbcDiscovery again = started("a");

        assertThat(started("b").registration(peer("a").node()).peerStartedAt())
                .isEqualTo(again.registration(peer("b").node()).startedAt());
    }

    @Test
    void suspendedNodeReadsWithoutWritingItsRow() throws IOException {
        started("b");
        JdbcDiscovery a = started("a");

        a.refresh(NodeRegistry.Update.SUSPEND);
        assertThat(found(a)).containsExactly("b");
        assertThat(rows()).containsExactly("b@h");

        a.refresh(NodeRegistry.Update.NONE);
        assertThat(rows()).containsExactlyInAnyOrder("a@h", "b@h");
    }

    @Test
    void oldestRunningNodeComesFirstAndSilentOnesFreshestFirst() throws IOException {
        for (String name : List.of("stale", "staler", "young", "old")) {
            started(name);
        }
        age("old", Duration.ofMinutes(1));
        age("stale", Duration.ofMinutes(4));
        age("staler", Duration.ofMinutes(5));

        assertThat(found(started("a"))).containsExactly("old", "young", "stale", "staler");
    }

    @Test
    void runningNodeIsFoundAmongMoreDeadRowsThanAreRead() throws IOException {
        List<String> dead = new ArrayList<>();
        for (int i = 0; i < NodeTable.MAX_ROWS + 100; i++) {
            dead.add("('shop', 'dead" + i + "@h', '127.0.0.1:1', 0, 0)");
        }
        update("insert into p2p_node values " + String.join(", ", dead));
        started("b");

        JdbcDiscovery a = started("a");
        assertThat(found(a)).containsExactly("b");
        a.refresh(NodeRegistry.Update.NONE);
        assertThat(rows()).containsExactlyInAnyOrder("a@h", "b@h");
    }

    @Test
    void rowThatHasVanishedIsWrittenAgain() throws IOException {
        JdbcDiscovery a = started("a");
        update("delete from p2p_node");

        assertThat(a.contacts()).isEmpty();
        assertThat(rows()).containsExactly("a@h");
    }

    @Test
    void malformedRowHidesNoOther() throws IOException {
        started("b");
        started("c");
        update("update p2p_node set address = 'nonsense' where node_name = 'b@h'");

        assertThat(found(started("a"))).containsExactly("c");
    }

    @Test
    void settledNodeReadsOnlyAfterARenewal() throws IOException {
        JdbcDiscovery a = started("a");
        settled = true;
        assertThat(found(a)).isEmpty();
        started("b");
        assertThat(found(a)).isEmpty();

        a.announce(peer("a"));

        assertThat(found(a)).containsExactly("b");
    }

    @Test
    void failureIsNoEmptyResultAndTheRowIsWrittenBeforeTheNextRead() throws IOException {
        JdbcDiscovery a = backend();
        assertThatIOException().isThrownBy(a::contacts);
        update("drop table p2p_node");
        assertThatIOException().isThrownBy(() -> a.announce(peer("a")));
        assertThatIOException().isThrownBy(a::contacts);
        assertThat(a.status().registered()).isFalse();
        assertThat(a.status().failure()).containsIgnoringCase("p2p_node");

        new Schema(database).create("p2p_node");

        assertThat(a.contacts()).isEmpty();
        assertThat(rows()).containsExactly("a@h");
    }

    @Test
    void ofNodesThatStartTogetherAtMostOneIsAlone() throws Exception {
        List<Callable<Boolean>> starts = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            String name = "n" + i;
            starts.add(() -> started(name).contacts().isEmpty());
        }
        ExecutorService threads = Executors.newFixedThreadPool(starts.size());
        int alone = 0;
        try {
            for (Future<Boolean> start : threads.invokeAll(starts)) {
                alone += start.get() ? 1 : 0;
            }
        } finally {
            threads.shutdown();
        }
        assertThat(alone).isLessThanOrEqualTo(1);
    }

    private JdbcDiscovery backend() {
        return new JdbcDiscovery(database, settings(() -> settled));
    }

    static JdbcDiscovery.Settings settings(BooleanSupplier isSynchronized) {
        return new JdbcDiscovery.Settings(null, false, false, isSynchronized);
    }

    private JdbcDiscovery started(String name) throws IOException {
        JdbcDiscovery backend = backend();
        backend.announce(peer(name));
        return backend;
    }

    static Peer peer(String name) {
        return new Peer(NodeId.of(name + "@h"), new PeerAddress("127.0.0.1", 1));
    }

    private static List<String> found(JdbcDiscovery backend) throws IOException {
        return backend.contacts().stream()
                .map(contact -> String.valueOf(contact.node()).replace("@h", ""))
                .toList();
    }

    private void age(String name, Duration by) {
        update(
                "update p2p_node set created_at = created_at - %1$d * 1000, renewed_at = renewed_at - %1$d where node_name = '%2$s@h'"
                        .formatted(by.toMillis(), name));
    }

    private List<String> rows() {
        return database.autoCommit(
                jdbc -> jdbc.query("select node_name from p2p_node", (row, index) -> row.getString(1)));
    }

    private void update(String sql) {
        database.autoCommit(jdbc -> jdbc.update(sql));
    }
}
