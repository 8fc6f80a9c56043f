package io.barrel.p2p.engine;

import io.barrel.p2p.wire.Peer;
import java.nio.file.Path;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A running node.
 *
 * @param self its name and the address it advertises
 * @param state what it is doing
 * @param stateSince when that state began
 * @param incarnation increased by each start
 * @param fingerprint of its identity, lower-case hex
 * @param version of this library, with the number of the release, such as {@code 0.2.0+5}
 * @param startedAt when it was started
 * @param dataDir its data directory
 * @param attempts the results of the contacts it tried last, while it has no neighbours or their refusals keep it from
 *     its first synchronization
 * @param catchingUp whether it has just started and is still learning which members there are and what services they
 *     offer: at most 3 s if no contact answers, otherwise 10 s, and another 10 s after a contact has accepted it
 * @param departedPeers how many of its neighbours have left the cluster gracefully, or are known to have terminated,
 *     and were not replaced; counted since it last lost one that fell silent
 * @param quicCodec name and version of its QUIC codec; null for a node of the test kit without a network
 */
public record NodeInfo(
        Peer self,
        NodeState state,
        Instant stateSince,
        long incarnation,
        String fingerprint,
        String version,
        Instant startedAt,
        Path dataDir,
        JoinAttempts attempts,
        boolean catchingUp,
        int departedPeers,
        @Nullable String quicCodec) {}
