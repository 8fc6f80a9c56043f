package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.framing.NodeRegistration;
import io.barrel.p2p.internal.base.framing.Session;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.io.address.LocalAddresses;
import io.barrel.p2p.internal.io.address.SelfAddress;
import io.barrel.p2p.internal.io.discovery.DiscoveryChain;
import io.barrel.p2p.internal.io.disk.DataDirectory;
import io.barrel.p2p.internal.io.disk.FileSystemSupport;
import io.barrel.p2p.internal.io.disk.MembersFile;
import io.barrel.p2p.internal.io.disk.NettyDirectory;
import io.barrel.p2p.internal.io.disk.SecureFiles;
import io.barrel.p2p.internal.io.keys.FileTrustStore;
import io.barrel.p2p.internal.io.keys.NodeKeys;
import io.barrel.p2p.internal.io.link.IdleDetector;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.io.link.Transport;
import io.barrel.p2p.internal.io.link.TransportConfig;
import io.barrel.p2p.internal.io.storage.EntryStore;
import io.barrel.p2p.internal.node.NodeInput;
import io.barrel.p2p.internal.node.NodeSettings;
import io.barrel.p2p.internal.node.StartConditions;
import io.barrel.p2p.internal.node.StartConditions.Exemption;
import io.barrel.p2p.internal.protocol.handshake.HandshakeFactory;
import io.barrel.p2p.internal.protocol.replica.LastMembers;
import io.barrel.p2p.internal.protocol.replica.SharedStore;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.runtime.access.RevocationFile;
import io.barrel.p2p.internal.runtime.delivery.EventDispatcher;
import io.barrel.p2p.internal.runtime.join.ReadyName;
import io.barrel.p2p.internal.runtime.loop.CompletionBatcher;
import io.barrel.p2p.internal.runtime.loop.LoopCallQueue;
import io.barrel.p2p.internal.runtime.storage.DeletionCheck;
import io.barrel.p2p.internal.runtime.storage.DirectoryOwnerCheck;
import io.barrel.p2p.internal.runtime.storage.Durability;
import io.barrel.p2p.internal.runtime.storage.OpenedStore;
import io.barrel.p2p.internal.runtime.storage.SharedStoreDriver;
import io.barrel.p2p.internal.runtime.storage.StartupCheck;
import io.barrel.p2p.internal.runtime.storage.StoreWriter;
import io.barrel.p2p.internal.runtime.storage.TableOwnerCheck;
import io.barrel.p2p.internal.state.revocation.RevocationRegistry;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.store.StoreException;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.transport.PathConfig;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the components of a node work with, from one start to the next stop: its files, keys, socket and threads. The
 * {@link NodeEngine} closes them. Any thread may read its fields, which are final. Only the loop changes the atomic
 * incarnation.
 */
public final class NodeContext {

    final SharedState shared;
    final BarrelP2pConfig config;
    final NodeRuntime runtime;
    final Capability capabilities;
    final DiscoveryChain discovery;
    final DataDirectory data;
    final NodeKeys keys;
    final OpenedStore store;
    final DeletionCheck deletion;
    final DirectoryOwnerCheck directoryOwner;
    final TableOwnerCheck tableOwner;
    private final Optional<LastMembers> lastMembers;
    private final boolean hasServed;

    /** What is raised or checked here ends with this run. */
    final Problems problems;

    /** Increased if other nodes knew this one by a later incarnation. */
    final AtomicLong incarnation;

    final BoundTransport bound;
    final Transport transport;
    final Loop loop;
    final SelfAddress address;
    final FileTrustStore trust;
    final RevocationRegistry revocations;
    final RevocationFile revocationFile;
    final HandshakeFactory handshakes;
    final NodeSettings settings;
    final NodeExecutors threads;
    final EventDispatcher events;
    final CompletionBatcher completions;
    private final boolean joinedManually;

    /** Whether the application has called {@code Membership.join} since this start. */
    volatile boolean joinsManually;

    final LoopCallQueue requests;

    /**
     * Opens everything in the order of its dependencies. If a step fails, nothing stays open.
     *
     * @param backends all sources of seed nodes, in their order
     * @param failed called on any thread when an unexpected error has cut the node's own work short
     */
    public NodeContext(
            SharedState shared, Capability capabilities, List<DiscoveryBackend> backends, Consumer<Throwable> failed) {
        this.shared = shared;
        this.config = shared.config;
        this.runtime = shared.runtime;
        this.capabilities = capabilities;
        this.discovery = new DiscoveryChain(backends);
        LoopbackGuard guard = new LoopbackGuard(config, runtime, backends);
        guard.checkSettings();
        SecureRandom random = runtime.secureRandom();
        this.data = DataDirectory.open(config.dataDir());
        EntryStore entries = runtime.store(config.dataDir());
        Transport opened = null;
        this.problems = shared.problems.beginRun();
        try {
            NettyDirectory.choose(config.dataDir());
            this.keys = NodeKeys.open(
                    keyDir(), certDir(), config.tls().source(), this::name, runtime.clock(), random, new SecureFiles());
            data.keepOutOfGit(List.of(keyDir(), certDir()));
            NodeId node = keys.node();
            problems.setNode(node.value());
            this.store = new OpenedStore(entries, shared.storeStatus);
            store.reportTo(problems);
            this.deletion = new DeletionCheck(data, !config.parts().contains(SpringTestNode.INSTANCE), failed);
            this.directoryOwner = new DirectoryOwnerCheck(config, store);
            this.tableOwner = new TableOwnerCheck(config, directoryOwner);
            checkAgainstDatabase(node, random);
            directoryOwner.claim(tableOwner);
            MembersFile members = new MembersFile(data);
            this.joinedManually = members.hasManualJoin();
            this.hasServed = members.hasServed();
            // A node whose store was damaged is not the one that has all data.
            this.lastMembers = members.read(node)
                    .filter(last ->
                            last.names().size() != 1 || store.status().damaged().isEmpty());
            this.incarnation = new AtomicLong(data.nextIncarnation(
                    node,
                    new HybridClock(runtime.clock()::millis, config.replica().maxClockSkew()),
                    runtime.clock().instant().get(ChronoField.MICRO_OF_SECOND) % 1_000));
            lastMembers.ifPresent(members::write);

            String bindAddress = guard.bindAddress();
            this.bound = runtime.bind(transportConfig(bindAddress, failed));
            this.transport = bound.transport();
            opened = transport;
            this.loop = transport.loop();
            this.address = advertised(node, guard.advertiseHost(), bindAddress);
            guard.checkPeers(self());

            this.trust = FileTrustStore.open(
                    keyDir().resolve("trusted"), config.auth().maxPins(), runtime.clock());
            this.revocations = new RevocationRegistry(
                    node, config.clusterName(), revokers(keys.identity().publicKey()));
            this.revocationFile = new RevocationFile(new SecureFiles(), keyDir());
            revocationFile.load(revocations);
            FileSystemSupport.problem(keyDir()).ifPresent(problems::raise);
            this.handshakes = new HandshakeFactory(
                    config.auth(), node, keys::identity, this::session, this::registration, trust, revocations, random);

            this.settings = settings();
            this.threads = new NodeExecutors(runtime, config.threads(), settings, loop, failed);
            this.events = new EventDispatcher(
                    threads.internalEvents,
                    threads.events,
                    shared.listeners,
                    shared.statistics.eventsDropped(),
                    problems);
            problems.checkBlocked(threads::calls);
            this.completions = new CompletionBatcher(threads.replies, loop);
            this.requests = new LoopCallQueue(loop, completions);
        } catch (RuntimeException | Error e) {
            release(entries, opened);
            throw e;
        }
    }

    /** Empties the store of a node that does not run. The lock of its directory makes sure of that. */
    public static void deleteEntries(SharedState shared) {
        DataDirectory data = DataDirectory.open(shared.config.dataDir());
        EntryStore entries = shared.runtime.store(shared.config.dataDir());
        try {
            new OpenedStore(entries, shared.storeStatus).clear();
            new MembersFile(data).delete();
        } finally {
            entries.close();
            data.close();
        }
    }

    private void checkAgainstDatabase(NodeId node, SecureRandom random) {
        shared.options(SharedStoreConfig.class)
                .ifPresentOrElse(
                        database -> new StartupCheck(database, store, data.path(), node, random, this::sleep)
                                .run(tableOwner),
                        () -> StartupCheck.skip(data.path()));
    }

    /** Runs on the disk's thread before each transaction, and returns why it must not be written. */
    Optional<StoreException> prepareWrite() {
        Optional<StoreException> refusal = deletion.run();
        if (refusal.isEmpty()) {
            directoryOwner.beforeWrite();
        }
        return refusal;
    }

    StartConditions startConditions() {
        Exemption exemption;
        if (LoopbackGuard.isOpen(config.auth()) || config.parts().contains(SpringTestNode.INSTANCE)) {
            exemption = Exemption.FROM_RULE;
        } else if (shared.options(SharedStoreConfig.class).isPresent() || discovery.hasDirectoryOutside(data.path())) {
            exemption = Exemption.FROM_WAITING;
        } else {
            exemption = Exemption.NONE;
        }
        return new StartConditions(
                lastMembers,
                hasServed,
                joinedManually,
                exemption,
                shared.options(ReadyName.class).isPresent(),
                shared.dataUse::get);
    }

    /** The database if the node has one, and otherwise its disk. */
    Durability durability(StoreWriter disk, LongSupplier wallMillis, Consumer<NodeInput> machine) {
        long maxSkew = config.replica().maxClockSkew().toMillis();
        return shared.options(SharedStoreConfig.class)
                .<Durability>map(database -> new SharedStoreDriver(
                        database,
                        tableOwner,
                        problems,
                        data.path(),
                        disk,
                        threads.sharedStore,
                        loop,
                        requests,
                        () -> new SharedStore.SkewLimit(wallMillis.getAsLong(), maxSkew),
                        runtime.random(),
                        machine,
                        shared.memory.changes().max()))
                .orElse(disk::stored);
    }

    private void sleep(Duration duration) {
        try {
            runtime.await(new CompletableFuture<>(), duration);
        } catch (TimeoutException | ExecutionException expected) {
            // The timeout ends the sleep, because nothing completes the awaited future.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the start was interrupted", e);
        }
    }

    /** The thread pools of this run. */
    public NodeExecutors threads() {
        return threads;
    }

    /** Releases store, port and data directory, because the engine could not start. */
    public void abort() {
        release(store.store(), transport);
    }

    private void release(EntryStore entries, @Nullable Transport opened) {
        problems.endRun();
        entries.close();
        if (opened != null) {
            opened.close();
        }
        data.close();
    }

    /** The name and the current advertised address. */
    Peer self() {
        return address.self();
    }

    private TransportConfig transportConfig(String bindAddress, Consumer<Throwable> failed) {
        return new TransportConfig(
                bindAddress,
                config.listenPort(),
                keys.certificate().privateKey(),
                keys.certificate().x509(),
                config.link(),
                config.auth().handshakeTimeout(),
                config.maxPendingHandshakes(),
                config.retryAbove(),
                shared.options(PathConfig.class).orElse(PathConfig.DEFAULT),
                shared.options(DatagramRelay.class).orElse(null),
                failed);
    }

    /** Includes this node, so its own revocations hold even if it lost its data and recovers it from peers. */
    private List<String> revokers(PublicKey localKey) {
        List<String> revokers = new ArrayList<>(config.auth().revokers());
        revokers.add(localKey.fingerprint());
        return revokers;
    }

    private Session session() {
        return new Session(
                Version.protocol() - 1,
                Version.protocol(),
                List.of(Session.MESH),
                address.self().address(),
                incarnation.get(),
                0,
                config.ringSize(),
                config.clusterName(),
                config.metadata(),
                null,
                address.wantsDialBack(),
                null);
    }

    private @Nullable NodeRegistration registration(NodeId peer) {
        return discovery.registry().map(registry -> registry.registration(peer)).orElse(null);
    }

    private NodeSettings settings() {
        long idle = config.link().idleTimeout().toMillis();
        return new NodeSettings(
                self(),
                incarnation.get(),
                config.metadata(),
                config.membership(),
                config.gossip().withinBytes(shared.memory.gossipCacheBytes()),
                config.replica(),
                config.roster(),
                config.messaging(),
                config.relay(),
                true,
                List.of(),
                idle / IdleDetector.TICKS_PER_TIMEOUT,
                idle,
                Math.min(
                        config.auth().timestampWindow().toMillis(),
                        config.replica().maxClockSkew().toMillis()),
                config.parts(),
                Version.current());
    }

    private NodeId name(PublicKey identity) {
        return data.nodeName(
                Optional.ofNullable(config.nodeName()),
                () -> NodeNameGenerator.of(
                        config.namePrefix(), identity.fingerprint(), LocalAddresses.hostname(System.getenv())));
    }

    private Path keyDir() {
        Path configured = config.keyDir();
        return configured == null ? config.dataDir().resolve("keys") : configured;
    }

    private Path certDir() {
        Path configured = config.certDir();
        return configured == null ? config.dataDir().resolve("quic") : configured;
    }

    private SelfAddress advertised(NodeId node, @Nullable String configured, String bindAddress) {
        String host = LocalAddresses.ofThisHost().advertiseHost(configured, bindAddress);
        int port = config.advertisePort();
        PeerAddress address =
                new PeerAddress(host, port == 0 ? transport.boundAddress().port() : port);
        boolean chosen = configured != null || !LocalAddresses.isWildcard(bindAddress);
        return new SelfAddress(new Peer(node, address), chosen);
    }
}
