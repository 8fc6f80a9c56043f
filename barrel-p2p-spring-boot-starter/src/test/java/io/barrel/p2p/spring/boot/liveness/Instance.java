package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.engine.StartConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreConfig;
import io.barrel.p2p.internal.protocol.replica.SharedStoreView;
import io.barrel.p2p.internal.runtime.join.ReadyName;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.security.AuthConfig;
import io.barrel.p2p.security.Cookie;
import io.barrel.p2p.spring.boot.internal.lifecycle.NodeReadiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.spring.boot.internal.lifecycle.UnreadyReason;
import io.barrel.p2p.wire.NodeId;
import io.barrel.testsupport.database.MemoryRegistry;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.support.GenericApplicationContext;

/** One process of the application: a real node and the starter's readiness, configured as the shipped manifests do. */
final class Instance {

    /** How long an empty node waits if none serves. */
    static final Duration EMPTY_WAIT = StartConfig.DEFAULT.bootstrapTimeout();

    /** A context that {@code SpringApplication} has started, so that it accepts no traffic until that is published. */
    private static final GenericApplicationContext CONTEXT = new GenericApplicationContext();

    static {
        CONTEXT.getBeanFactory().registerSingleton("springApplicationArguments", new Object());
    }

    final Pod pod;
    final BarrelP2p node;
    final long startedAt;

    private final Readiness application = new Readiness(CONTEXT);
    private final NodeReadiness readiness;

    /** Whether a probe has ever succeeded. */
    boolean wasReady;

    /** Creates a node that is not started yet. With seed nodes, it uses no DNS and has the default readiness. */
    Instance(Pod pod, Dns.Client dns, List<String> seedNodes, @Nullable Database database) {
        this.pod = pod;
        this.startedAt = pod.host.monotonicMillis();
        BarrelP2pConfig.Builder config = BarrelP2pConfig.builder()
                .nodeName(NodeId.of(pod.name + "@app"))
                .dataDir(pod.volume.directory())
                .auth(AuthConfig.builder()
                        .cookie(Cookie.of(pod.template.cookie()))
                        .build())
                .tls(CachedCertificate.of(pod.host.address()))
                .contactNodes(seedNodes);
        if (seedNodes.isEmpty()) {
            config.with(new ReadyName(Dns.READY, dns::resolve)).discovery(List.of(dns));
        }
        if (database != null) {
            int client = database.addClient(pod.template.password());
            SharedStoreConfig store = new SharedStoreConfig(
                    () -> database.tables.of(client),
                    Duration.ofMinutes(2),
                    () -> new SharedStoreConfig.Policy(null, true),
                    new SharedStoreView());
            MemoryRegistry registry = new MemoryRegistry(database.tables, client, store.view(), this::isSynchronized);
            config.discovery(List.of(dns, registry))
                    .with(store)
                    .with(LeaseConfig.builder()
                            .arbiter(database.arbiter(client, registry::isRefused))
                            .build());
        }
        pod.host.configure(config);
        node = BarrelP2p.create(config.build(), pod.host);
        readiness = new NodeReadiness(node, application, seedNodes.isEmpty() ? 1 : 0, true);
        readiness.requireSynchronization(() -> true);
    }

    private boolean isSynchronized() {
        return node.synchronization().status().isSynchronized();
    }

    boolean hasBeenSynchronized() {
        return node.synchronization().status().hasBeenSynchronized();
    }

    /** Ends the application's start once the node has been synchronized, as the starter's gate does. */
    void continueStart() {
        if (!application.isAccepting() && hasBeenSynchronized()) {
            application.onApplicationEvent(new AvailabilityChangeEvent<>(CONTEXT, ReadinessState.ACCEPTING_TRAFFIC));
        }
    }

    List<UnreadyReason> reasons() {
        return readiness.reasons();
    }

    @Override
    public String toString() {
        return pod.name;
    }
}
