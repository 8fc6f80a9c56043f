package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.roster.RosterConfig;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * What the classes of the roster machine share.
 *
 * @param self this node
 * @param config the parameters
 * @param keepAliveMillis how often an active peer that is silent gets a keep-alive
 * @param links which links are up, and when traffic arrived over them
 * @param wall milliseconds since 1970
 * @param random the only source of randomness
 * @param view the roster that other threads read
 * @param effects through which it acts
 */
record RosterContext(
        NodeId self,
        RosterConfig config,
        long keepAliveMillis,
        RosterLinks links,
        LongSupplier wall,
        RandomGenerator random,
        RosterView view,
        Effects<ReplicaMessage, RosterTimer, RosterOutput> effects) {

    void schedule(RosterTimer timer, long delayMillis) {
        effects.schedule(timer, delayMillis);
    }

    void cancel(RosterTimer timer) {
        effects.cancel(timer);
    }

    void broadcast(RosterBroadcast broadcast) {
        effects.emit(new RosterOutput.Broadcast(broadcast));
    }

    long wallMillis() {
        return wall.getAsLong();
    }

    Instant instant() {
        return Instant.ofEpochMilli(wallMillis());
    }
}
