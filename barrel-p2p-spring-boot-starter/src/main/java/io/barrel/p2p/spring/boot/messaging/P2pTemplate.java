package io.barrel.p2p.spring.boot.messaging;

import io.barrel.p2p.gossip.Gossip;
import io.barrel.p2p.internal.base.error.ConfigChecks;
import io.barrel.p2p.internal.client.gossip.Topics;
import io.barrel.p2p.internal.protocol.rpc.MessageChecks;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.Roster;
import io.barrel.p2p.spring.boot.internal.method.RawPayload;
import io.barrel.p2p.spring.boot.internal.method.ReplyReader;
import io.barrel.p2p.spring.boot.internal.method.TypedPayloads;
import io.barrel.p2p.spring.boot.internal.support.Transactions;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import io.barrel.p2p.wire.NodeId;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.core.ParameterizedTypeReference;

/**
 * Sends objects to methods with {@link io.barrel.p2p.spring.boot.listener.P2pListener} and {@link P2pHandler}, and
 * reads their replies. Thread-safe; never blocks.
 *
 * <p>{@code byte[]}, {@link ByteBuffer} and {@link String} are sent unchanged, null as an empty payload; all other
 * objects are serialized by the {@link PayloadWriter}, by default as JSON with the application's {@code JsonMapper}.
 * Replies are deserialized in the same way, as the requested type, by the {@link PayloadConverter}; with {@link Void}
 * they are ignored.
 *
 * <p>The guarantees and failures are those of {@link Gossip} and {@link Messaging}, which the template uses. If a reply
 * cannot be read, the request fails with {@link io.barrel.p2p.spring.boot.method.PayloadException}. Each method throws
 * {@link IllegalArgumentException} if its payload cannot be serialized, or a topic, an address or a timeout is out of
 * bounds.
 */
public final class P2pTemplate {

    private final Transactions transactions = new Transactions(LoggerFactory.getLogger(P2pTemplate.class));

    private final Gossip gossip;
    private final Messaging messaging;
    private final Roster roster;
    private final TypedPayloads payloads;
    private final Duration timeout;

    /**
     * Creates a template.
     *
     * @param gossip sends the broadcasts
     * @param messaging sends the messages
     * @param roster the members to which {@link #requestAll} sends
     * @param timeout how long requests without their own timeout may take, 1 ms to {@link Messaging#MAX_TIMEOUT}
     * @throws io.barrel.p2p.error.InvalidConfigurationException if the timeout is out of bounds
     */
    public P2pTemplate(
            Gossip gossip,
            Messaging messaging,
            Roster roster,
            PayloadWriter writer,
            PayloadConverter converter,
            Duration timeout) {
        ConfigChecks.range("messaging.request-timeout", timeout, Duration.ofMillis(1), Messaging.MAX_TIMEOUT);
        this.gossip = gossip;
        this.messaging = messaging;
        this.roster = roster;
        this.payloads = new TypedPayloads(writer, converter, "the reply");
        this.timeout = timeout;
    }

    /** Broadcasts an object to all members, this one included: see {@link Gossip#publish(String, ByteBuffer)}. */
    public CompletionStage<Void> publish(String topic, @Nullable Object payload) {
        return gossip.publish(topic, payloads.of(payload));
    }

    /** Sends an object without waiting for a reply: see {@link Messaging#send}. */
    public CompletionStage<Void> send(NodeId to, String address, @Nullable Object payload) {
        return messaging.send(to, address, payloads.of(payload));
    }

    /**
     * As {@link #publish}, after the commit of the calling thread's transaction, so that listeners can read what it
     * wrote; at once if there is no transaction, or it has ended. Reactive transactions are not bound to a thread and
     * are not detected. The payload is serialized before this method returns.
     *
     * @return as {@link #publish}; fails with {@link java.util.concurrent.CancellationException} on a rollback, and
     *     nothing is sent. A failure after the commit is logged, too. If cancelled before the commit, nothing is sent
     */
    public CompletionStage<Void> publishAfterCommit(String topic, @Nullable Object payload) {
        Topics.requireUserTopic(topic);
        ByteBuffer copy = copy(payload);
        return transactions.afterCommit("publish to " + topic, () -> gossip.publish(topic, copy));
    }

    /** As {@link #send}, after the commit of the calling thread's transaction: see {@link #publishAfterCommit}. */
    public CompletionStage<Void> sendAfterCommit(NodeId to, String address, @Nullable Object payload) {
        MessageChecks.requireAddress(address);
        ByteBuffer copy = copy(payload);
        return transactions.afterCommit("send to " + address + " of " + to, () -> messaging.send(to, address, copy));
    }

    /** The payload for an object. It is a copy, because the caller may change the object afterwards. */
    private ByteBuffer copy(@Nullable Object payload) {
        return ByteBuffer.wrap(RawPayload.bytes(payloads.of(payload).duplicate()));
    }

    /**
     * Sends an object and returns the reply asynchronously. The timeout is
     * {@code barrel.p2p.messaging.request-timeout}.
     */
    public <T> CompletionStage<@Nullable T> request(
            NodeId to, String address, @Nullable Object payload, Class<T> reply) {
        return request(to, address, payload, reply, timeout);
    }

    /**
     * As {@link #request(NodeId, String, Object, Class)}, for a reply of a generic type:
     * {@code new ParameterizedTypeReference<List<Price>>() {}}.
     */
    public <T> CompletionStage<@Nullable T> request(
            NodeId to, String address, @Nullable Object payload, ParameterizedTypeReference<T> reply) {
        return request(to, address, payload, reply, timeout);
    }

    /**
     * Sends an object and returns the reply asynchronously: see
     * {@link Messaging#request(NodeId, String, ByteBuffer, Duration)}.
     *
     * @param reply the type as which the reply is read
     * @param timeout how long to wait for it
     * @return completes with the reply, null if the handler returned null. Cancelling it cancels the request remotely
     */
    public <T> CompletionStage<@Nullable T> request(
            NodeId to, String address, @Nullable Object payload, Class<T> reply, Duration timeout) {
        return sendRequest(to, address, payloads.of(payload), reply, timeout);
    }

    /**
     * As {@link #request(NodeId, String, Object, Class, Duration)}, for a reply of a generic type:
     * {@code new ParameterizedTypeReference<List<Price>>() {}}.
     */
    public <T> CompletionStage<@Nullable T> request(
            NodeId to,
            String address,
            @Nullable Object payload,
            ParameterizedTypeReference<T> reply,
            Duration timeout) {
        return sendRequest(to, address, payloads.of(payload), reply.getType(), timeout);
    }

    /** As {@link #requestAll(String, Object, Class, Duration)}, but with the payloads of the replies. */
    public CompletionStage<List<MemberReply<ByteBuffer>>> requestAll(
            String address, @Nullable Object payload, Duration timeout) {
        return requestAll(address, payload, ByteBuffer.class, timeout);
    }

    /**
     * Sends an object to every member that is neither dead nor has left, including this one, and collects all replies.
     * At most 64 requests are in flight at a time.
     *
     * @param reply the type as which the replies are read
     * @param timeout how long to wait for all of them together
     * @return never fails: completes, at the latest when the timeout expires, with the reply or the failure of each
     *     member, by name; with an empty list while the node is not running. Cancelling it cancels the requests
     */
    public <T> CompletionStage<List<MemberReply<T>>> requestAll(
            String address, @Nullable Object payload, Class<T> reply, Duration timeout) {
        return sendRequests(address, payload, reply, timeout);
    }

    /**
     * As {@link #requestAll(String, Object, Class, Duration)}, for replies of a generic type:
     * {@code new ParameterizedTypeReference<List<Price>>() {}}.
     */
    public <T> CompletionStage<List<MemberReply<T>>> requestAll(
            String address, @Nullable Object payload, ParameterizedTypeReference<T> reply, Duration timeout) {
        return sendRequests(address, payload, reply.getType(), timeout);
    }

    private <T> CompletionStage<List<MemberReply<T>>> sendRequests(
            String address, @Nullable Object payload, Type reply, Duration timeout) {
        MessageChecks.requireAddress(address);
        MessageChecks.requireTimeout(timeout);
        // A copy, because some members are queried later.
        ByteBuffer copy = copy(payload);
        List<NodeId> members = roster.members().stream()
                .filter(member -> member.status().isPresent())
                .map(Member::node)
                .toList();
        return new ScatterGather<T>(
                        address,
                        members,
                        timeout,
                        (node, remaining) -> sendRequest(node, address, copy.duplicate(), reply, remaining))
                .start();
    }

    @SuppressWarnings("unchecked") // a converter returns an instance of the type
    private <T> CompletableFuture<@Nullable T> sendRequest(
            NodeId to, String address, ByteBuffer payload, Type reply, Duration timeout) {
        return ReplyReader.from(
                messaging.request(to, address, payload, Map.of(), timeout), bytes -> (T) payloads.read(bytes, reply));
    }
}
