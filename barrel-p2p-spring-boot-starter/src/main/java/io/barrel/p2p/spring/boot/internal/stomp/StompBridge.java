package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.engine.NodeState;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.spring.boot.stomp.StompSessions;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.user.UserDestinationMessageHandler;
import org.springframework.messaging.support.InterceptableChannel;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Attaches the bridge to Spring's simple broker, and runs it while the node runs. Spring's lifecycle replaces the
 * volatile list of what is running. The poller's threads and the {@code -handlers} threads look up the instances under
 * the monitor of the {@link UserReplication}.
 */
public final class StompBridge implements SmartInitializingSingleton, SmartLifecycle {

    /** The instances are polled, because a slow listener of the application would delay their events. */
    private static final long POLL_MILLIS = 250;

    private static final long PRESENCE_MILLIS = 50;

    static final String LOGGER = "io.barrel.p2p.spring.boot.stomp";

    private static final Logger log = LoggerFactory.getLogger(LOGGER);

    private final BarrelP2p node;
    private final int phase;
    private final SimpleBrokerMessageHandler broker;
    private final UserReplication replication;
    private final Instances instances;
    private final LocalSessions sessions;
    private final MessageForwarder forwarder;
    private final Presence presence;
    final ClusterSessions closer;
    private volatile List<Subscription> running = List.of();

    /** Creates the bridge for the beans of {@code @EnableWebSocketMessageBroker}. Its phase follows the node's. */
    public StompBridge(
            ApplicationContext beans,
            SimpleBrokerMessageHandler broker,
            ClusterUserRegistry users,
            List<String> localPrefixes,
            int phase) {
        this.node = beans.getBean(BarrelP2p.class);
        this.phase = phase;
        this.broker = broker;
        this.replication = users.replication;
        this.instances = new Instances(node);
        this.sessions = new LocalSessions(beans.getBean("subProtocolWebSocketHandler", SmartLifecycle.class));
        this.forwarder = new MessageForwarder(
                broker,
                beans.getBean(UserDestinationMessageHandler.class),
                users,
                sessions,
                localPrefixes,
                instances,
                new TypedHeaders(beans.getClassLoader()));
        this.presence = new Presence(users, beans);
        this.closer = new ClusterSessions(beans.getBean(OpenSockets.class), users.local, instances);
    }

    @Override
    public void afterSingletonsInstantiated() {
        InterceptableChannel inbound = (InterceptableChannel) broker.getClientInboundChannel();
        inbound.addInterceptor(0, sessions);
        inbound.addInterceptor(forwarder);
        ((InterceptableChannel) broker.getBrokerChannel()).addInterceptor(forwarder);
        ((InterceptableChannel) broker.getClientOutboundChannel()).addInterceptor(0, forwarder.outbound());
    }

    /** Closes sessions on all instances. */
    public StompSessions sessions() {
        return closer;
    }

    @Override
    public void start() {
        String address = "users:" + instances.name();
        UserReplication.Transport transport =
                (to, payload) -> node.messaging().request(to, address, payload, Instances.TIMEOUT);
        Runnable poll = () -> {
            // The poller and the handler both poll, and an older list must not be applied after a newer one.
            synchronized (replication) {
                replication.onInstances(instances.others(), transport);
            }
        };
        Subscription handler = node.messaging().handle(address, MessageHandler.consuming(request -> {
            poll.run();
            replication.onRequest(request.from(), request.payload());
        }));
        Subscription closes =
                node.messaging().handle(instances.closeAddress(), MessageHandler.replying(closer::onRequest));
        sessions.accept();
        presence.resume();
        instances.start(forwarder::deliver, this::onGap);
        CustomizableThreadFactory threads = new CustomizableThreadFactory("barrel-p2p-stomp-");
        threads.setDaemon(true);
        // The second thread goes on while a listener to presence blocks.
        ScheduledExecutorService poller = Executors.newScheduledThreadPool(2, threads);
        repeat(poller, poll, POLL_MILLIS);
        repeat(poller, instances::reportGaps, POLL_MILLIS);
        repeat(poller, presence::publish, PRESENCE_MILLIS);
        running = List.of(
                presence::pause,
                poller::shutdown,
                instances::stop,
                handler,
                closes,
                () -> replication.onInstances(List.of(), transport));
        log.info(
                "The STOMP bridge connects this broker with those of the other instances of {}",
                node.scope().application().orElseThrow());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task logs its failures
    private static void repeat(ScheduledExecutorService poller, Runnable task, long millis) {
        poller.scheduleWithFixedDelay(
                TaskUtils.decorateTaskWithErrorHandler(task, null, true), 0, millis, TimeUnit.MILLISECONDS);
    }

    /** Only a disconnect tells a client to reload its state. A relay does the same when it loses its broker. */
    private void onGap(NodeId sender) {
        log.warn(
                "Disconnecting the STOMP clients, which have missed messages of {}. Look for a long pause, overload"
                        + " or a network partition",
                sender);
        sessions.disconnectFrom(broker);
    }

    /**
     * Waits until all instances send to this one and have listed their users, so that its clients miss nothing. This
     * listener runs first, so that the application's listeners can list the users who will not be announced.
     */
    @EventListener(ApplicationReadyEvent.class)
    @Order(Ordered.HIGHEST_PRECEDENCE)
    void beforeReady() {
        long deadline = System.nanoTime() + Instances.TIMEOUT.toNanos();
        while (node.node()
                        .filter(info -> info.state() == NodeState.JOINED && info.catchingUp())
                        .isPresent()
                || !instances.others().stream().allMatch(replication::hasUsersOf)) {
            if (System.nanoTime() - deadline > 0) {
                log.warn("STOMP clients may miss messages: not all of {} respond. Check UDP", instances.others());
                break;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
        presence.begin();
    }

    /** A node that has left gets no messages, so its clients must reconnect to another instance, if there is one. */
    public void beforeLeave() {
        presence.pause();
        instances.beforeLeave();
        if (!instances.others().isEmpty()) {
            sessions.refuse();
        }
    }

    @Override
    public void stop() {
        running.forEach(Subscription::close);
        running = List.of();
    }

    @Override
    public boolean isRunning() {
        return !running.isEmpty();
    }

    @Override
    public int getPhase() {
        return phase;
    }
}
