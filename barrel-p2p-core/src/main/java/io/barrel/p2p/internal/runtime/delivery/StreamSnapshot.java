package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.protocol.stream.StreamParameters;
import io.barrel.p2p.internal.protocol.stream.StreamState;
import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;

/** What an open stream had done at one moment. */
record StreamSnapshot(
        NodeId node, String tag, boolean openedHere, Instant since, long written, long confirmed, long arrived)
        implements StreamStatus {

    static StreamSnapshot of(StreamParameters terms, StreamState state, Instant since) {
        return new StreamSnapshot(
                terms.key().peer(),
                terms.tag(),
                terms.key().opener(),
                since,
                state.written(),
                state.confirmed(),
                state.arrived());
    }
}
