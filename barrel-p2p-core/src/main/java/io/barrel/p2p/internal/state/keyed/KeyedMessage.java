package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message about the keys of a seat (docs/contributing/protocol.md, Keys). Each node is a <i>client</i> of all seats,
 * and the <i>owner</i> of some.
 */
sealed interface KeyedMessage {

    /** The seat, counted from 0. */
    int seat();

    /** The term under which the owner has the seat. */
    long term();

    /** A message with at most one number, which is the ID of a request unless its kind says otherwise. */
    record Signal(Kind kind, int seat, long term, long value) implements KeyedMessage {

        /** Their positions are on the wire, so new ones go to the end. */
        enum Kind {
            /** The sender is new to the receiver, or may have lost a message. It asks to be queried. */
            HELLO,
            PING,
            /** Answers {@link #HELLO}, {@link #PING} and {@link Envelope#droppedRun}. */
            PONG,
            /** The sender stops. The value is 1 if none of its messages to the receiver was lost. */
            BYE,
            /** An owner asks for a {@link Report}. */
            QUERY,
            /** A client has answered a later owner, whose term is the value. */
            REFUSED,
            /** The owner has all reports. Its tokens exceed the value. */
            OPENED,
            /** A client neither holds nor wants a lock any more. */
            RELEASE,
            /** The lock that a client has tried is held. */
            DENIED,
            /** The owner does not count a client as the holder. */
            REVOKED,
            /** The owner asks a holder for {@link #CHECKED}, which follows any release that is on its way. */
            CHECK,
            CHECKED,
            /** A command has not run, because the receiver does not serve the seat. */
            MOVED
        }

        /** One that concerns no seat. */
        static Signal of(Kind kind) {
            return new Signal(kind, 0, 0, 0);
        }
    }

    /** A client asks for a lock. If it repeats a request as one that only tries, it ends its wait. */
    record Acquire(int seat, long term, LockEntry lock) implements KeyedMessage {}

    /** The client holds a lock. */
    record Grant(int seat, long term, long id, long token) implements KeyedMessage {}

    /**
     * What a client has of a seat.
     *
     * @param floor the greatest term or token that it knows the seat may have had
     * @param more whether it has further buckets, for which the owner must ask again
     */
    record Report(int seat, long term, long floor, List<LockEntry> locks, List<BucketEntry> buckets, boolean more)
            implements KeyedMessage {}

    /** A client has a command run on a bucket. */
    record Execute(int seat, long term, long id, String key, ByteString command) implements KeyedMessage {}

    /** The result of a command, or why it has none. */
    record Reply(
            int seat,
            long term,
            long id,
            ByteString result,
            @Nullable String failure) implements KeyedMessage {}

    /**
     * A request for a lock.
     *
     * @param token 0 unless it has been granted
     * @param ageMillis for how long it has waited, which orders the waiters without a common clock
     * @param tries whether it waits for no other holder
     */
    record LockEntry(long id, String key, long token, long ageMillis, boolean tries) {}

    /** A bucket that moves. Its times count from now. */
    record BucketEntry(String key, ByteString state, long fullInMillis, long expiresInMillis) {}

    /**
     * The messages that a node sends to another one at once.
     *
     * @param run identifies the sender from its start to its stop
     * @param wallMillis the sender's time of day
     * @param left whether the sender has left the cluster
     * @param droppedRun the run of the receiver, if the sender has gone on without it; otherwise 0
     * @param peers those of the sender, if one of the messages is a {@link Report}
     */
    record Envelope(
            long run,
            long wallMillis,
            boolean left,
            long droppedRun,
            List<NodeId> peers,
            List<KeyedMessage> messages) {}
}
