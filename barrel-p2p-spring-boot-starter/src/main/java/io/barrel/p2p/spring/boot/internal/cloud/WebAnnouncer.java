package io.barrel.p2p.spring.boot.internal.cloud;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.NodeInfo;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.DelayScheduler;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.service.ServiceRegistry;
import io.barrel.p2p.spring.boot.internal.lifecycle.Readiness;
import io.barrel.p2p.wire.Peer;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.web.server.context.WebServerInitializedEvent;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.AutoServiceRegistration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/**
 * Announces the application's web endpoint while the application accepts traffic, and withdraws it before anything else
 * stops. After that the web server runs on for a while, to serve callers that have already chosen this instance.
 * Spring's lifecycle, the threads that change the readiness and the {@code -events} thread call it. Its monitor guards
 * the announcement, and the ports are volatile.
 */
public final class WebAnnouncer
        implements SmartLifecycle,
                AutoServiceRegistration,
                ApplicationListener<WebServerInitializedEvent>,
                DisposableBean {

    private static final String MANAGEMENT = "management";

    private static final Logger logger = LoggerFactory.getLogger("io.barrel.p2p.spring.boot.cloud.WebAnnouncer");

    private final DelayScheduler scheduler = new DelayScheduler("barrel-p2p-web-announcer");
    private final BarrelP2p node;
    private final ServiceRegistry registry;
    private final WebAnnouncement announcement;
    private final ApplicationContext context;
    private final Readiness readiness;
    private final int phase;
    private final P2pRegistration registration;
    private volatile @Nullable Integer port;
    private volatile @Nullable Integer managementPort;
    private volatile boolean running;
    private @Nullable Subscription announced;
    private @Nullable Subscription moves;
    private @Nullable Long withdrawnAt;

    /**
     * Creates an announcer.
     *
     * @param node the node whose address is announced
     * @param registry the registry to announce it in
     * @param announcement what to announce
     * @param context the context whose web server is announced
     * @param readiness reports whether the application accepts traffic
     * @param phase the phase in which to announce at the earliest, after the start of the web servers
     */
    public WebAnnouncer(
            BarrelP2p node,
            ServiceRegistry registry,
            WebAnnouncement announcement,
            ApplicationContext context,
            Readiness readiness,
            int phase) {
        this.node = node;
        this.registry = registry;
        this.announcement = announcement;
        this.context = context;
        this.readiness = readiness;
        this.phase = phase;
        this.registration = new P2pRegistration(announcement.application());
        readiness.onChange(this::syncWithReadiness);
    }

    /** The registration of this application. */
    public P2pRegistration registration() {
        return registration;
    }

    /** Called when a web server has started; that of the actuator is in a child context. */
    @Override
    public void onApplicationEvent(WebServerInitializedEvent event) {
        int bound = event.getWebServer().getPort();
        if (MANAGEMENT.equals(event.getApplicationContext().getServerNamespace())) {
            managementPort = bound;
        } else if (event.getApplicationContext().equals(context)) {
            port = bound;
        }
    }

    /** Checks the endpoint at once, so that startup fails on a setting that other members could not use. */
    @Override
    public void start() {
        running = true;
        Integer web = port;
        Optional<Peer> self = node.node().map(NodeInfo::self);
        if (web == null || self.isEmpty()) {
            logger.debug("No web endpoint is announced: there is no web server");
            return;
        }
        registration.announced(instance(self.get(), web));
        if (!announcement.isHost()) {
            warn(
                    "web-name",
                    "The name " + announcement.application()
                            + " cannot be the host of a URL, so lb:// does not find this application.",
                    "Set barrel.p2p.cloud.service-name to letters, digits, dots and hyphens.");
        }
        syncWithReadiness();
    }

    /** Announces the endpoint if the application accepts traffic, and withdraws it otherwise. */
    private void syncWithReadiness() {
        if (announceOrWithdraw()) {
            context.publishEvent(new InstanceRegisteredEvent<>(this, announcement));
        }
    }

    /** Reads the readiness under the monitor, so that its latest change wins. Returns whether it has announced. */
    private synchronized boolean announceOrWithdraw() {
        if (!readiness.isAccepting()) {
            withdraw();
            return false;
        }
        Integer web = port;
        if (!running || announced != null || web == null || node.node().isEmpty()) {
            return false;
        }
        moves = node.onAddressChange(address -> announceAgain(web));
        announce(web);
        return true;
    }

    private P2pServiceInstance instance(Peer self, int web) {
        return announcement.instance(self.node(), self.address().host(), web, managementPort);
    }

    private void announce(int web) {
        Optional<Peer> self = node.node().map(NodeInfo::self);
        if (self.isPresent()) {
            announce(instance(self.get(), web));
            String advertised = self.get().address().host();
            if (!WebAnnouncement.isCallable(announcement.host(advertised), advertised)) {
                warn(
                        "web-address",
                        "The web endpoint is announced at " + registration.getHost()
                                + ", a loopback address that other hosts cannot call.",
                        "Bind the web server to another address, or set barrel.p2p.cloud.host.");
            } else {
                node.problems().clear(ProblemCode.GUARANTEE_WEAKENED, "web-address");
            }
        }
    }

    private void announce(P2pServiceInstance instance) {
        Subscription before = announced;
        if (before != null) {
            if (instance.getMetadata().equals(registration.getMetadata())) {
                return;
            }
            before.close();
        }
        registration.announced(instance);
        announced =
                registry.register(WebServiceNames.of(announcement.application()), instance.getMetadata(), this::refuse);
        logger.info("The web endpoint is announced as {}, at {}", announcement.application(), instance.getUri());
    }

    /** Called when the node's address has changed, and the endpoint's may have changed with it. */
    private synchronized void announceAgain(int web) {
        if (announced != null) {
            announce(web);
        }
    }

    private synchronized void withdraw() {
        if (announced != null) {
            announced.close();
            announced = null;
            withdrawnAt = System.nanoTime();
        }
        if (moves != null) {
            moves.close();
            moves = null;
        }
    }

    /** How long callers may still select the endpoint, which may have been withdrawn before the stop. */
    private synchronized long remainingDelayMillis() {
        return withdrawnAt == null
                ? 0
                : announcement.shutdownDelay().toMillis()
                        - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - withdrawnAt);
    }

    /** The endpoint is in the service registry, so members may try to call it as a service. */
    private CompletionStage<ByteBuffer> refuse(Message message) {
        return CompletableFuture.failedStage(new UnsupportedOperationException(
                "this is a web endpoint: call it over HTTP, at " + registration.getUri()));
    }

    /** Withdraws the endpoint and does not wait for callers that have already chosen it. */
    @Override
    public void stop() {
        stop(() -> {}, false);
    }

    /** Withdraws the endpoint at once, and calls back when no caller can choose it any more; at once on a lone node. */
    @Override
    public void stop(Runnable callback) {
        stop(callback, true);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Spring waits for the callback
    private void stop(Runnable callback, boolean wait) {
        running = false;
        withdraw();
        long delay = remainingDelayMillis();
        if (!wait || delay <= 0 || isAlone()) {
            callback.run();
        } else {
            logger.debug("The web endpoint is withdrawn; the web server runs on for {} ms", delay);
            scheduler.schedule(callback, delay);
        }
    }

    @Override
    public void destroy() {
        scheduler.stop();
    }

    private boolean isAlone() {
        return node.roster().count(MemberStatus.ALIVE) + node.roster().count(MemberStatus.SUSPECT) <= 1;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return phase;
    }

    private void warn(String subject, String cause, String fix) {
        node.problems().raise(ProblemCode.GUARANTEE_WEAKENED.warning(subject, cause, fix));
    }
}
