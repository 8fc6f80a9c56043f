package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.stream.StreamStatus;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;

/** What an open stream had done at one moment. */
record StreamSnapshot(
        NodeId node, String tag, boolean openedHere, Instant since, long written, long confirmed, long arrived)
        implements StreamStatus {}
