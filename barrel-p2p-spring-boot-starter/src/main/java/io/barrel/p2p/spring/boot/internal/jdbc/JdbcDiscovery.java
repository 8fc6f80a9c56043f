package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * Discovery through the table {@code p2p_node}.
 *
 * <p>A node reads the table only after it has written its row, so of any two nodes, the later one finds the earlier.
 * That is why a node that is synchronized need not read for each look-up: newcomers dial it.
 *
 * <p>Any thread may call it. A lock lets one at a time make statements, and their results are volatile, so that readers
 * never wait for the database.
 */
public final class JdbcDiscovery implements NodeRegistry {

    static final String LOGGER = "io.barrel.p2p.spring.boot.jdbc.JdbcDiscovery";

    /**
     * The order in which contacts are tried. Of the nodes that may be running, the oldest comes first: nodes that start
     * together then join through the same one, and the rows of a crash loop come after it. The other rows follow,
     * freshest first.
     */
    private static final Comparator<Row> BEST_FIRST = Comparator.<Row>comparingLong(
                    row -> Math.max(FRESH.toMillis(), row.ageMillis()))
            .thenComparingLong(Row::startedAt)
            .thenComparing(row -> row.node().value());

    /** The resolution of a database's clock, at worst. */
    private static final long CLOCK_TICK_MILLIS = 20;

    private final Database database;
    private final NodeTable table;
    private final Settings settings;
    private final long startedAt = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable Peer self;
    private volatile boolean withdrawn;
    private volatile boolean suspended;
    private volatile boolean registered;
    private volatile Map<NodeId, Row> rows = Map.of();

    private volatile @Nullable String failure;
    private volatile List<Finding> findings = List.of();

    /**
     * The state of discovery.
     *
     * @param registered whether this node's row is in the table, as far as this node knows
     * @param otherNodes how many other nodes the table listed when it was last read
     * @param failure why the last statement failed; null if it succeeded
     */
    public record Status(
            boolean registered, int otherNodes, @Nullable String failure) {}

    /**
     * What discovery needs to know of its node.
     *
     * @param store null if the store is off
     * @param moved whether an operator has declared a move
     * @param leased whether all work takes leases
     */
    public record Settings(
            @Nullable SharedStoreView store, boolean moved, boolean leased, BooleanSupplier isSynchronized) {}

    /** Creates a backend without a connection. */
    public JdbcDiscovery(Database database, Settings settings) {
        this.database = database;
        this.table = new NodeTable(database);
        this.settings = settings;
    }

    @Override
    public String name() {
        return "jdbc";
    }

    @Override
    public String location() {
        return database.sql("the table p2p_node");
    }

    /** The state as of the last statement. */
    public Status status() {
        return new Status(registered, listed().size(), failure);
    }

    /** One problem for each node that runs and is no member. */
    public List<Problem> problems() {
        return findings.stream()
                .map(finding -> RegistryProblems.of(finding, settings.leased()))
                .toList();
    }

    @Override
    public void announce(Peer peer) throws IOException {
        self = peer;
        withdrawn = false;
        database.admission().expect(true);
        execute(() -> read(peer, true));
        database.admission().expect(!listed().isEmpty());
    }

    @Override
    public void withdraw(NodeId node) throws IOException {
        Peer peer = self;
        withdrawn = true;
        database.admission().expect(false);
        if (peer != null) {
            execute(() -> unregister(peer));
        }
    }

    @Override
    public List<Contact> contacts() throws IOException {
        Peer peer = self();
        if (!registered || failure != null || !settings.isSynchronized().getAsBoolean()) {
            execute(() -> read(peer, false));
        }
        return listed();
    }

    /**
     * The contacts in the table, without expired rows. Such a row may be from a dump and lead to another environment; a
     * running node that uses this table renews its row.
     */
    private List<Contact> listed() {
        return rows.values().stream()
                .filter(row -> !row.isExpired())
                .sorted(BEST_FIRST)
                .map(row -> new Contact(row.node(), row.address()))
                .toList();
    }

    @Override
    public boolean refresh(Update update) throws IOException {
        Peer peer = self();
        if (withdrawn) {
            throw new IOException("this node has left");
        }
        AtomicBoolean current = new AtomicBoolean();
        execute(() -> {
            if (update == Update.SUSPEND && !suspended) {
                unregister(peer);
            }
            suspended = update == Update.SUSPEND;
            current.set(read(peer, update != Update.NONE));
            if (update == Update.RENEW_AND_PRUNE || rows.size() > NodeTable.MAX_ROWS / 2) {
                table.deleteExpired();
            }
        });
        return current.get();
    }

    private Peer self() throws IOException {
        Peer peer = self;
        if (peer == null) {
            throw new IOException("this node has not written its row yet");
        }
        return peer;
    }

    private boolean read(Peer peer, boolean renew) {
        long begun = System.nanoTime();
        boolean listsItself = !withdrawn && !suspended;
        boolean writes = listsItself && (renew || !registered);
        if (writes) {
            table.write(peer, startedAt);
            registered = true;
        }
        Map<NodeId, Row> read = new HashMap<>();
        table.read().forEach(row -> read.put(row.node(), row));
        Row own = read.remove(peer.node());
        if (listsItself && !writes && (own == null || own.isExpired() || own.startedAt() < startedAt)) {
            return read(peer, true);
        }
        rows = Map.copyOf(read);
        return writes
                && own != null
                && own.ageMillis() <= TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun) + CLOCK_TICK_MILLIS;
    }

    private void unregister(Peer peer) {
        registered = false;
        table.delete(peer);
    }

    @Override
    public Map<NodeId, Row> rows() {
        return rows;
    }

    @Override
    public NodeRegistration registration(NodeId peer) {
        SharedStoreView store = settings.store();
        Row row = rows.get(peer);
        return new NodeRegistration(
                store == null ? 0 : store.storeId(),
                startedAt,
                registered && failure == null,
                settings.moved(),
                row == null ? 0 : row.startedAt());
    }

    @Override
    public boolean hasOwnCookie() {
        SharedStoreView store = settings.store();
        return store != null && store.hasOwnCookie();
    }

    @Override
    public void report(List<Finding> findings) {
        this.findings = withdrawn ? List.of() : findings;
        SharedStoreView store = settings.store();
        if (store != null) {
            store.setSplit(findings.stream().anyMatch(finding -> finding.cause() == Cause.UNREACHABLE));
        }
    }

    @Override
    public void setStatus(JoinStatus status) {
        database.admission().decide(status);
    }

    private void execute(Runnable statements) throws IOException {
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the database has not answered the previous statement", e);
        }
        try {
            statements.run();
            failure = null;
        } catch (RuntimeException e) {
            Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
            // A look-up that takes too long is interrupted while it waits for the pool, and that has no message.
            String reason = cause.getMessage() != null ? cause.getMessage() : e.getMessage() + ": " + cause;
            failure = reason;
            throw new IOException(reason, e);
        } finally {
            lock.unlock();
        }
    }
}
