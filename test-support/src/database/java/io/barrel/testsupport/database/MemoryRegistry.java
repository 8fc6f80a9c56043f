package io.barrel.testsupport.database;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.node.JoinStatus;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One node's access to the registry of a {@link MemoryDatabase}. It behaves as the starter's {@code JdbcDiscovery}
 * does, with statements that take no time.
 */
public final class MemoryRegistry implements NodeRegistry {

    private final MemoryDatabase database;
    private final int node;
    private final SharedStoreView store;
    private final BooleanSupplier isSynchronized;
    private Session session;

    /** What a process knows, and forgets when it ends. */
    private final class Session {

        /** Processes that start in the same millisecond differ in their microseconds. */
        final long startedAt = now() * 1_000 + node % 1_000;

        @Nullable
        Peer self;

        Map<NodeId, Row> others = Map.of();

        boolean withdrawn;
        boolean suspended;
        boolean registered;
        boolean failed;
        boolean refused;
    }

    /**
     * Begins with the first process of a node.
     *
     * @param node its index, as in {@link MemoryDatabase#unreachable}
     */
    public MemoryRegistry(MemoryDatabase database, int node, SharedStoreView store, BooleanSupplier isSynchronized) {
        this.database = database;
        this.node = node;
        this.store = store;
        this.isSynchronized = isSynchronized;
        this.session = new Session();
    }

    /** The node is about to start again in another process. */
    public void onNewProcess() {
        session = new Session();
    }

    /** Whether the cluster refuses the node, which then gets no lease. */
    public boolean isRefused() {
        return session.refused;
    }

    @Override
    public String name() {
        return "jdbc";
    }

    @Override
    public String location() {
        return "the table p2p_node";
    }

    @Override
    public void announce(Peer peer) throws IOException {
        session.self = peer;
        session.withdrawn = false;
        connect();
        read(peer, true);
    }

    @Override
    public void withdraw(NodeId name) throws IOException {
        session.withdrawn = true;
        if (session.self != null) {
            unregister(session.self);
        }
    }

    @Override
    public List<Contact> contacts() throws IOException {
        Peer peer = self();
        if (!session.registered || session.failed || !isSynchronized.getAsBoolean()) {
            connect();
            read(peer, false);
        }
        return session.others.values().stream()
                .filter(row -> !row.isExpired())
                .sorted(Comparator.comparingLong((Row row) -> Math.max(row.ageMillis(), FRESH.toMillis()))
                        .thenComparingLong(Row::startedAt))
                .map(row -> new Contact(row.node(), row.address()))
                .toList();
    }

    @Override
    public boolean refresh(Update update) throws IOException {
        Peer peer = self();
        if (session.withdrawn) {
            throw new IOException("this node has left");
        }
        if (update == Update.SUSPEND && !session.suspended) {
            unregister(peer);
        }
        session.suspended = update == Update.SUSPEND;
        connect();
        boolean renewed = read(peer, update != Update.NONE);
        if (update == Update.RENEW_AND_PRUNE) {
            database.registrations.values().removeIf(row -> aged(row).isExpired());
        }
        return renewed;
    }

    /** Writes the row of this node if that is due, and reads the others. Returns whether it wrote. */
    private boolean read(Peer peer, boolean renew) {
        Row own = database.registrations.get(peer.node());
        boolean missing =
                !session.registered || own == null || aged(own).isExpired() || own.startedAt() < session.startedAt;
        boolean writes = !session.withdrawn && !session.suspended && (renew || missing);
        if (writes) {
            database.registrations.put(peer.node(), new Row(peer.node(), peer.address(), session.startedAt, now(), 0));
            session.registered = true;
        }
        Map<NodeId, Row> others = new TreeMap<>();
        database.registrations.forEach((name, row) -> others.put(name, aged(row)));
        others.remove(peer.node());
        session.others = others;
        return writes;
    }

    private void unregister(Peer peer) throws IOException {
        session.registered = false;
        connect();
        database.registrations.computeIfPresent(
                peer.node(), (name, row) -> row.address().equals(peer.address()) ? null : row);
    }

    @Override
    public Map<NodeId, Row> rows() {
        return session.others;
    }

    @Override
    public NodeRegistration registration(NodeId peer) {
        Row row = session.others.get(peer);
        boolean written = session.registered && !session.failed;
        return new NodeRegistration(
                store.storeId(), session.startedAt, written, false, row == null ? 0 : row.startedAt());
    }

    @Override
    public boolean hasOwnCookie() {
        return store.hasOwnCookie();
    }

    @Override
    public void report(List<Finding> findings) {
        store.setSplit(findings.stream().map(Finding::cause).anyMatch(Cause.UNREACHABLE::equals));
    }

    @Override
    public void setStatus(JoinStatus status) {
        session.refused = status.mustNotWrite();
    }

    private void connect() throws IOException {
        session.failed = database.unreachable.test(node) || database.registryFails.test(node);
        if (session.failed) {
            throw new IOException("Connection refused");
        }
    }

    private Peer self() throws IOException {
        if (session.self == null) {
            throw new IOException("this node has not been announced");
        }
        return session.self;
    }

    private Row aged(Row row) {
        return new Row(row.node(), row.address(), row.startedAt(), row.renewedAt(), now() - row.renewedAt());
    }

    private long now() {
        return database.wallMillis.getAsLong();
    }
}
