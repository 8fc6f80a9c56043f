package io.barrel.p2p.internal.protocol.plumtree;

import io.barrel.p2p.internal.protocol.ProtocolTimer;

/** A timer of the Plumtree machine, as a value. */
public sealed interface GossipTimer extends ProtocolTimer {

    /** Time to send the announcements that wait. */
    record Flush() implements GossipTimer {}

    /** Time to send the deferred announcements, which a {@link FullMesh} needs only after two failures. */
    record FlushDeferred() implements GossipTimer {}

    /** Time to ask for a broadcast that was announced and did not arrive. */
    record Missing(MessageId id) implements GossipTimer {}

    /** Time to remove what is too old. Set only while there is something to remove. */
    record Sweep() implements GossipTimer {}
}
