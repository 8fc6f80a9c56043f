package io.barrel.p2p;

import io.barrel.p2p.access.RevocationFile;
import io.barrel.p2p.address.LocalAddresses;
import io.barrel.p2p.address.OwnAddress;
import io.barrel.p2p.claim.ClaimReplica;
import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.delivery.EventDispatcher;
import io.barrel.p2p.delivery.MessagingParts;
import io.barrel.p2p.discovery.ContactSpec;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.discovery.DiscoveryChain;
import io.barrel.p2p.discovery.StaticDiscovery;
import io.barrel.p2p.disk.DataDirectory;
import io.barrel.p2p.disk.NettyDirectory;
import io.barrel.p2p.disk.SecureFiles;
import io.barrel.p2p.engine.BoundTransport;
import io.barrel.p2p.engine.DerivedName;
import io.barrel.p2p.engine.JavaModules;
import io.barrel.p2p.engine.NodeEngine;
import io.barrel.p2p.engine.NodeParts;
import io.barrel.p2p.engine.NodeRuntime;
import io.barrel.p2p.engine.Version;
import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.gossip.Subscribers;
import io.barrel.p2p.memory.Memory;
import io.barrel.p2p.messaging.Exchange;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.node.NodeSettings;
import io.barrel.p2p.revocation.RevocationBook;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.AuthStatistics;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.security.FileTrustStore;
import io.barrel.p2p.security.Handshakes;
import io.barrel.p2p.security.NodeKeys;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.store.EntryStore;
import io.barrel.p2p.store.StoreParts;
import io.barrel.p2p.store.StoreStatus;
import io.barrel.p2p.stream.StreamAcceptor;
import io.barrel.p2p.transport.DatagramRelay;
import io.barrel.p2p.transport.Link;
import io.barrel.p2p.transport.Liveness;
import io.barrel.p2p.transport.PathConfig;
import io.barrel.p2p.transport.Transport;
import io.barrel.p2p.transport.TransportConfig;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.p2p.wire.Session;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the parts of a node in the order of their dependencies. If one fails, those opened before it are closed. */
final class NodeAssembly {

    private static final Logger log = LoggerFactory.getLogger(NodeAssembly.class);

    private final BarrelP2pConfig config;
    private final List<Consumer<? super NodeEvent>> listeners;
    private final List<Consumer<? super PeerAddress>> addressListeners;
    private final NodeStatistics statistics;
    private final AuthStatistics authStatistics;
    private final Memory memory;
    private final Subscribers subscribers;
    private final Handlers handlers;
    private final PartClients clients;
    private final StreamAcceptor acceptor;
    private final StoreStatus storeStatus;
    private final Consumer<Throwable> failed;
    private final NodeRuntime runtime;
    private final SecureRandom random;

    NodeAssembly(
            BarrelP2pConfig config,
            NodeRuntime runtime,
            List<Consumer<? super NodeEvent>> listeners,
            List<Consumer<? super PeerAddress>> addressListeners,
            NodeStatistics statistics,
            AuthStatistics authStatistics,
            Memory memory,
            Subscribers subscribers,
            Handlers handlers,
            PartClients clients,
            StreamAcceptor acceptor,
            StoreStatus storeStatus,
            Consumer<Throwable> failed) {
        this.config = config;
        this.runtime = runtime;
        this.random = runtime.secureRandom();
        this.listeners = listeners;
        this.addressListeners = addressListeners;
        this.statistics = statistics;
        this.authStatistics = authStatistics;
        this.memory = memory;
        this.subscribers = subscribers;
        this.handlers = handlers;
        this.clients = clients;
        this.acceptor = acceptor;
        this.storeStatus = storeStatus;
        this.failed = failed;
    }

    NodeEngine start() {
        JavaModules.require(config.tls().source() == null);
        DiscoveryChain discovery = discovery();
        warnOfCookies();
        DataDirectory data = DataDirectory.open(config.dataDir());
        EntryStore store = runtime.store(config.dataDir());
        BoundTransport bound = null;
        try {
            NettyDirectory.choose(config.dataDir());
            NodeKeys keys = NodeKeys.open(
                    keyDir(),
                    certDir(),
                    config.tls().source(),
                    identity -> name(data, identity),
                    runtime.clock(),
                    random);
            data.keepOutOfGit(List.of(keyDir(), certDir()));
            NodeId node = keys.node();
            StoreParts kept = StoreParts.open(store, storeStatus);
            long incarnation = data.nextIncarnation(
                    node,
                    new HybridClock(runtime.clock()::millis, config.replica().maxClockSkew()));
            bound = runtime.bind(new TransportConfig(
                    config.bindAddress(),
                    config.listenPort(),
                    keys.certificate().privateKey(),
                    keys.certificate().x509(),
                    config.link(),
                    config.auth().handshakeTimeout(),
                    config.maxPendingHandshakes(),
                    config.retryAbove(),
                    config.part(PathConfig.class).orElse(PathConfig.DEFAULT),
                    config.part(DatagramRelay.class).orElse(null),
                    failed));
            return assemble(data, kept, keys, advertised(node, bound.transport()), incarnation, bound, discovery);
        } catch (RuntimeException | Error e) {
            store.close();
            close(bound, data);
            throw e;
        }
    }

    private void warnOfCookies() {
        AuthConfig auth = config.auth();
        if (auth.cookie().isPlaceholder()) {
            log.atWarn().log("cookie is the well-known default: set a secret one before this node meets others");
        }
        if (auth.previousCookies().stream().anyMatch(Cookie::isPlaceholder)) {
            log.atWarn()
                    .log("previous-cookies has the well-known default, which lets everybody in: remove it as soon"
                            + " as all nodes have the new cookie");
        }
        if (auth.cookie().hasBlankEnds()) {
            log.atWarn()
                    .log("cookie begins or ends with white space, such as a newline; it counts, and a node whose"
                            + " cookie lacks it is refused");
        }
        if (auth.previousCookies().stream().anyMatch(Cookie::hasBlankEnds)) {
            log.atWarn()
                    .log("One of previous-cookies begins or ends with white space, such as a newline; it counts,"
                            + " and the cookie of the other nodes must have it too");
        }
    }

    private NodeEngine assemble(
            DataDirectory data,
            StoreParts store,
            NodeKeys keys,
            OwnAddress address,
            long incarnation,
            BoundTransport bound,
            DiscoveryChain discovery) {
        Peer self = address.self();
        FileTrustStore trust =
                FileTrustStore.open(keyDir().resolve("trusted"), config.auth().maxPins(), runtime.clock());
        RevocationBook revocations = new RevocationBook(
                self.node(), config.clusterName(), revokers(keys.identity().publicKey()));
        RevocationFile revocationFile = new RevocationFile(new SecureFiles(), keyDir());
        revocationFile.load(revocations);
        AtomicLong current = new AtomicLong(incarnation);
        Handshakes handshakes = new Handshakes(
                config.auth(),
                self.node(),
                keys::identity,
                () -> session(address, current.get()),
                trust,
                revocations,
                random);
        NodeSettings settings = settings(self, incarnation);
        UserThreads threads = new UserThreads(runtime, config.threads(), settings, failed);
        EventDispatcher events = new EventDispatcher(threads.events, listeners, statistics.eventsDropped());
        NodeEngine engine = new NodeEngine(new NodeParts(
                settings,
                address,
                to -> events.tell(addressListeners, to),
                current,
                data,
                store,
                keys,
                config.tls(),
                trust,
                revocations,
                revocationFile,
                handshakes,
                bound.transport(),
                discovery,
                config.auth(),
                config.admission(),
                config.link(),
                config.channelGc(),
                runtime,
                events,
                clients::heard,
                graceMillis -> clients.endCallbacks(threads, graceMillis),
                threads.jobs,
                threads.caches,
                threads.streams,
                subscribers::deliver,
                threads.gossip,
                new MessagingParts(
                        config.messaging(), memory, handlers, threads.handlers, threads.beside, threads.replies),
                statistics,
                authStatistics));
        subscribers.runOn(threads.gossip);
        clients.runOn(threads);
        acceptor.runOn(threads.streams);
        engine.restore();
        bound.door().open(engine.authenticator(), engine.links());
        engine.start();
        return engine;
    }

    /** Includes this node, so that revocations it issued stay in force even if it lost its data and gets them back from others. */
    private List<String> revokers(PublicKey own) {
        List<String> revokers = new ArrayList<>(config.auth().revokers());
        revokers.add(own.fingerprint());
        return revokers;
    }

    private Session session(OwnAddress address, long incarnation) {
        return new Session(
                Session.PROTOCOL_VERSION,
                Session.PROTOCOL_VERSION,
                List.of(ClaimReplica.CAPABILITY, Link.MIGRATION, Exchange.CAPABILITY),
                address.self().address(),
                incarnation,
                0,
                config.ringSize(),
                config.clusterName(),
                config.metadata(),
                null,
                address.isDoubted());
    }

    private NodeSettings settings(Peer self, long incarnation) {
        long idle = config.link().idleTimeout().toMillis();
        return new NodeSettings(
                self,
                incarnation,
                config.metadata(),
                config.membership(),
                config.gossip().withinBytes(memory.kept()),
                config.replica(),
                config.roster(),
                config.messaging(),
                config.relay(),
                true,
                List.of(),
                idle / Liveness.TICKS_PER_TIMEOUT,
                idle,
                Math.min(
                        config.auth().timestampWindow().toMillis(),
                        config.replica().maxClockSkew().toMillis()),
                config.parts(),
                Version.current());
    }

    private NodeId name(DataDirectory data, PublicKey identity) {
        return data.nodeName(
                Optional.ofNullable(config.nodeName()),
                () -> DerivedName.of(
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

    private OwnAddress advertised(NodeId node, Transport transport) {
        String host = LocalAddresses.ofThisHost().advertiseHost(config.advertiseHost(), config.bindAddress());
        int port = config.advertisePort();
        PeerAddress address =
                new PeerAddress(host, port == 0 ? transport.boundAddress().port() : port);
        boolean chosen = config.advertiseHost() != null || !LocalAddresses.isWildcard(config.bindAddress());
        return new OwnAddress(new Peer(node, address), chosen);
    }

    private DiscoveryChain discovery() {
        List<DiscoveryBackend> backends = new ArrayList<>();
        List<ContactSpec> contacts = new ArrayList<>();
        for (String contact : config.contactNodes()) {
            contacts.add(parse(contact));
        }
        if (!contacts.isEmpty()) {
            backends.add(new StaticDiscovery(contacts));
        }
        backends.addAll(config.discovery());
        return new DiscoveryChain(backends);
    }

    private ContactSpec parse(String contact) {
        try {
            return ContactSpec.parse(contact, config.listenPort());
        } catch (MalformedInputException e) {
            InvalidConfigurationException refusal =
                    new InvalidConfigurationException("contact-nodes", contact, "cannot be used: " + e.getMessage());
            refusal.initCause(e);
            throw refusal;
        }
    }

    private static void close(@Nullable BoundTransport bound, DataDirectory data) {
        if (bound != null) {
            bound.transport().close();
        }
        data.close();
    }
}
