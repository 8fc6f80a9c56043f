package io.barrel.p2p.service;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.messaging.MessageHandler;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Services by name, on any member. Thread-safe; no method blocks.
 *
 * <p>Every node holds the whole registry, which is eventually consistent. Other nodes see a registration when its
 * broadcast arrives, or at the latest after they have compared their registries. It lasts as long as its member is
 * alive: it ends when the member list shows that the member left or is dead, and comes back when the member refutes
 * that. It does not matter whether the member is a neighbour. {@code ServiceRegistered}, {@code ServiceUpdated},
 * {@code ServiceUnregistered} and {@code ServiceDown} report changes.
 */
public interface ServiceRegistry {

    /** The longest name of a service, in bytes of UTF-8. */
    int MAX_NAME = 200;

    /** The largest metadata of a service, in bytes of keys and values. */
    int MAX_METADATA = 4 << 10;

    /**
     * Offers a service on this node until the subscription is closed, also after the node was restarted.
     *
     * @param service 1 to {@link #MAX_NAME} bytes of UTF-8, without control characters
     * @param metadata returned by look-ups, at most {@link #MAX_METADATA} bytes
     * @param handler handles calls; as in {@link io.barrel.p2p.messaging.Messaging#handle}
     * @throws IllegalArgumentException if a bound is exceeded
     * @throws IllegalStateException if this node offers the service already
     */
    Subscription register(String service, Map<String, String> metadata, MessageHandler handler);

    /** The live members that offer a service: this node first, the others by name. As cheap as a map look-up. */
    List<ServiceInstance> lookup(String service);

    /**
     * This node if it offers the service. Otherwise the nearest member that offers it and to which this node has a
     * link, by round-trip time, or a random one if there is no such link. A suspected member only if all are suspected.
     */
    Optional<ServiceInstance> whereis(String service);

    /** The names of all services that are offered. */
    Set<String> services();

    /**
     * Calls the instance that {@link #whereis} returns. If that has certainly not handled the call, because it could
     * not be reached, does not offer the service any more or is overloaded, the call is retried on other instances: ten
     * at most, within the timeout. It is also retried if an instance has refused its payload, which does not count
     * towards the ten. If this node has just started and knows no instance, it waits until it has learned what the
     * cluster offers; so does {@link #cast}.
     *
     * @return the reply; fails with {@link NoSuchServiceException} or
     *     {@link io.barrel.p2p.messaging.MessagingException}
     */
    default CompletionStage<ByteBuffer> call(String service, ByteBuffer payload, Duration timeout) {
        return call(service, payload, Map.of(), timeout);
    }

    /** As {@link #call(String, ByteBuffer, Duration)}, with a context for the handler. */
    CompletionStage<ByteBuffer> call(String service, ByteBuffer payload, Map<String, String> context, Duration timeout);

    /**
     * As {@link #call(String, ByteBuffer, Map, Duration)}, with an instance that the caller chooses. Suspected
     * instances are offered to the choice only if all are suspected.
     */
    CompletionStage<ByteBuffer> call(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout, InstanceChoice choice);

    /**
     * As {@link #call(String, ByteBuffer, Map, Duration)}, for idempotent calls: the call is also retried on other
     * instances if one that may have handled the call was lost or is suspected.
     */
    CompletionStage<ByteBuffer> callRepeatable(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout);

    /** As {@link #callRepeatable(String, ByteBuffer, Map, Duration)}, with an instance that the caller chooses. */
    CompletionStage<ByteBuffer> callRepeatable(
            String service, ByteBuffer payload, Map<String, String> context, Duration timeout, InstanceChoice choice);

    /** Sends a one-way message to the instance that {@link #whereis} returns; completes when it has arrived there. */
    CompletionStage<Void> cast(String service, ByteBuffer payload);

    /**
     * As {@link #cast(String, ByteBuffer)}, with a context for the handler.
     */
    CompletionStage<Void> cast(String service, ByteBuffer payload, Map<String, String> context);
}
