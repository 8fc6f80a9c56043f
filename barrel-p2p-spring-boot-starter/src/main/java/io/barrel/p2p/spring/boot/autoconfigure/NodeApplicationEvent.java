package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.event.NodeEvent;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.PayloadApplicationEvent;

/**
 * The application event that carries a node event, and remembers which listener methods have been called for it. They
 * are in a concurrent set, because a multicaster may call them on several threads.
 *
 * @param <T> the type of the node's event
 */
final class NodeApplicationEvent<T extends NodeEvent> extends PayloadApplicationEvent<T> {

    private static final long serialVersionUID = 1L;

    private final transient Set<Object> notified = ConcurrentHashMap.newKeySet();

    NodeApplicationEvent(Object source, T event) {
        super(source, event);
    }

    /** Whether this is the first call for that listener. */
    boolean markNotified(Object listener) {
        return notified.add(listener);
    }
}
