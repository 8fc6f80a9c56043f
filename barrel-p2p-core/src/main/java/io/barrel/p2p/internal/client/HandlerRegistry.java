package io.barrel.p2p.internal.client;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.protocol.rpc.MessageChecks;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.wire.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of this node by address. Kept over restarts of the node.
 *
 * <p>Any thread may call it; its state is in concurrent maps.
 */
public final class HandlerRegistry {

    private final Map<String, MessageHandler> byAddress = new ConcurrentHashMap<>();
    private final Map<String, Local> locals = new ConcurrentHashMap<>();

    private record Local(MessageHandler handler, Predicate<NodeId> isSelf) {}

    /** Creates a registry without handlers. */
    public HandlerRegistry() {}

    /**
     * As {@link Messaging#handle}, reserved addresses included.
     *
     * @throws IllegalArgumentException if the address is out of bounds
     * @throws IllegalStateException if the address has a handler already
     */
    public Subscription add(String address, MessageHandler handler) {
        MessageChecks.requireAddress(address);
        if (byAddress.putIfAbsent(address, handler) != null) {
            throw new IllegalStateException(
                    "messages to " + address + " already have a handler: close its subscription first");
        }
        return () -> byAddress.remove(address, handler);
    }

    /** Adds a handler for the messages of this node itself. It counts only while the address has no other handler. */
    public Subscription addLocal(String address, MessageHandler handler, Predicate<NodeId> isSelf) {
        MessageChecks.requireAddress(address);
        Local local = new Local(handler, isSelf);
        locals.putIfAbsent(address, local);
        return () -> locals.remove(address, local);
    }

    /** Whether an address has a handler for the messages of this node itself. */
    public boolean hasLocal(String address) {
        return locals.containsKey(address);
    }

    /** The handler of an address, whichever senders it takes; null if it has none. */
    @Nullable
    public MessageHandler find(String address) {
        return find(address, local -> true);
    }

    /** The handler of a message; null if its address has none for its sender. */
    @Nullable
    public MessageHandler find(Message message) {
        return find(message.address(), local -> local.isSelf().test(message.from()));
    }

    private @Nullable MessageHandler find(String address, Predicate<Local> accepts) {
        // The local handler is read first, because it is removed only after its successor was added.
        Local local = locals.get(address);
        MessageHandler handler = byAddress.get(address);
        return handler == null && local != null && accepts.test(local) ? local.handler() : handler;
    }

    /** How many addresses have a handler. */
    public int size() {
        return byAddress.size();
    }
}
