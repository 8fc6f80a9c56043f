package io.barrel.p2p.internal.client.keyed;

import io.barrel.p2p.internal.protocol.swim.RosterView;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.internal.state.claim.ClaimReplica;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** What locks and buckets by key need from a running node. Any thread, unless a method says otherwise. */
public interface KeyedPort extends ClaimPort {

    /** The handlers of the addresses with this prefix run on the loop. */
    String ADDRESS_PREFIX = Messaging.RESERVED_PREFIX + ClaimReplica.KEYED_PREFIX;

    /** A call that has reached the loop. Only the first outcome counts. On the loop. */
    interface Call<T> {

        /** Completes its future. */
        void complete(T value);

        /** Fails its future. */
        void fail(Throwable failure);
    }

    /** The name of the node. */
    NodeId name();

    /** Whether it has left its cluster. */
    boolean hasLeft();

    /** Whether this starting node still listens for running members, or some dial it in vain, until its timeout. */
    boolean mayHaveUnmetMembers();

    /** The members. */
    RosterView roster();

    /** Runs a task on the loop, in order with the {@linkplain #call calls}, unless the node stops before. */
    void post(Runnable task);

    /**
     * Begins a call on the loop.
     *
     * @param size of its payload, in bytes
     * @param failure makes the exception, from a part of a sentence, if too many calls are pending or the node stops
     * @return always completes; cancelling it does not end the call
     */
    <T> CompletableFuture<T> call(int size, Consumer<Call<T>> begin, Function<String, Exception> failure);

    /**
     * Sends a one-way message, also to a member that has left. On the loop.
     *
     * @param outcome told on the loop whether it has arrived, possibly before this returns
     */
    void send(NodeId to, String address, ByteBuffer payload, Consumer<Boolean> outcome);
}
