package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.spring.boot.stomp.UserOffline;
import io.barrel.p2p.spring.boot.stomp.UserOnline;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes the differences between the user registry and what this instance has announced. As no event travels, none
 * can be lost or reordered, and the instances converge as their registries do. One thread of the bridge's poller
 * publishes at a time. The threads that start and stop the application set the volatile flags, and the announced users
 * are in a concurrent set.
 */
final class Presence {

    private final ClusterUserRegistry users;
    private final ApplicationEventPublisher events;
    private final Set<String> online = ConcurrentHashMap.newKeySet();
    private volatile boolean begun;
    private volatile boolean paused;

    Presence(ClusterUserRegistry users, ApplicationEventPublisher events) {
        this.users = users;
        this.events = events;
    }

    /** The users of other instances were online before this one, and are not announced. */
    void begin() {
        if (!begun) {
            users.replication.replicas().forEach(replica -> online.addAll(replica.keySet()));
            begun = true;
        }
    }

    /** Goes on after a restart of the application context. */
    void resume() {
        paused = false;
    }

    /** An instance that stops loses sight of the others, whose users stay online. */
    void pause() {
        paused = true;
    }

    /** To be called periodically, by one thread at a time. */
    void publish() {
        Iterator<String> changed = users.replication.changedUsers.iterator();
        // If a listener leaves an interrupt flag, the poller clears it before the next call.
        while (begun && !paused && !Thread.currentThread().isInterrupted() && changed.hasNext()) {
            String user = changed.next();
            changed.remove(); // before the look-up, so that a later change is not missed
            boolean listed = users.getUser(user) != null;
            if (paused) {
                users.replication.changedUsers.add(user); // published after a restart
            } else if (listed ? online.add(user) : online.remove(user)) {
                announce(listed ? new UserOnline(user) : new UserOffline(user));
            }
        }
    }

    private void announce(Object event) {
        ApplicationCode.run(
                () -> events.publishEvent(event),
                failure -> LoggerFactory.getLogger(StompBridge.LOGGER)
                        .error("A listener to {} failed", event.getClass().getSimpleName(), failure));
    }
}
