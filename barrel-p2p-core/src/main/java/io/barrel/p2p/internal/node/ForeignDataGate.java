package io.barrel.p2p.internal.node;

import io.barrel.p2p.internal.protocol.Effects;
import io.barrel.p2p.internal.protocol.replica.ReplicaEnvelope;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaInput;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaSummary;
import io.barrel.p2p.internal.protocol.replica.ReplicaTimer;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateInput;
import io.barrel.p2p.internal.protocol.replica.StateOutput;
import io.barrel.p2p.internal.protocol.replica.SyncInput;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.Peer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Keeps stored data of another cookie out of use until a peer shows a copy of the same lineage
 * (docs/contributing/protocol.md, The owner of stored data). While the gate is closed, the durable states do not get
 * the entries of the disk, and exchange nothing with peers. So two nodes that wait never see each other's lineage.
 */
final class ForeignDataGate {

    /** The summary of a copy that has nothing, expects nothing, and has no room. */
    private static final ReplicaSummary NO_COPY = new ReplicaSummary(0, 0, 0, ReplicaSummary.FAR, true, 0, true);

    /** How often a node that waits dials the seed nodes that it does not know, because its neighbours may wait too. */
    private static final long DIAL_MILLIS = 4_000;

    private final MachineContext context;
    private final Runnable retryWrites;
    private final List<NodeInput.ForeignData> awaited = new ArrayList<>();

    /** The inputs that load and start the durable states. */
    private final Queue<Runnable> withheld = new ArrayDeque<>();

    private long dialAt = Long.MIN_VALUE;

    /** Creates an open gate; {@code retryWrites} submits the deferred writes again. */
    ForeignDataGate(MachineContext context, Runnable retryWrites) {
        this.context = context;
        this.retryWrites = retryWrites;
    }

    boolean isClosed() {
        return !awaited.isEmpty();
    }

    void close(NodeInput.ForeignData data) {
        awaited.add(data);
        context.join.onForeignData(true, context.now);
    }

    /** Called regularly. */
    void onHeartbeat(boolean hasNeighbours) {
        if (isClosed() && context.now >= dialAt) {
            dialAt = context.now + DIAL_MILLIS;
            retryWrites.run();
            if (hasNeighbours) {
                context.effects.dialUnknownSeeds();
            }
        }
    }

    /** Passes an input to a durable state, unless the gate keeps it back. */
    void pass(ReplicatedState state, StateInput input, long now) {
        if (isClosed() && input instanceof ReplicaInput.Received received && received.state() != null) {
            onLineageShown(received.state().lineage());
        }
        if (!isClosed()) {
            state.handle(input, now);
        } else if (input instanceof ReplicaInput.Received received) {
            decline(state.name(), received);
        } else if (input instanceof ReplicaInput.Restored
                || input instanceof ReplicaInput.RewriteAll
                || input instanceof SyncInput.Started) {
            withheld.add(() -> state.handle(input, context.now));
        } else if (!(input instanceof ReplicaInput.Delta)) {
            state.handle(input, now);
        }
    }

    private void onLineageShown(long lineage) {
        List<NodeInput.ForeignData> accepted = awaited.stream()
                .filter(data -> data.lineages().includes(lineage))
                .toList();
        awaited.removeAll(accepted);
        accepted.forEach(data -> data.onAccepted().run());
        if (!isClosed()) {
            while (!withheld.isEmpty()) {
                withheld.remove().run();
            }
            context.join.onForeignData(false, context.now);
            retryWrites.run();
        }
    }

    /** Ends a peer's sync session at once. Silence would hold up its sessions with other nodes, and its stop. */
    private void decline(String stateName, ReplicaInput.Received received) {
        ReplicaMessage request = received.message();
        if (request instanceof ReplicaMessage.Compare compare) {
            int compared = compare.digests().size();
            respond(stateName, received.from(), new ReplicaMessage.Differences(request.session(), compared, List.of()));
        } else if (request instanceof ReplicaMessage.Flush) {
            respond(
                    stateName,
                    received.from(),
                    new ReplicaMessage.Flushed(request.session(), ReplicaMessage.Receipt.REFUSED));
        }
    }

    private void respond(String stateName, NodeId peer, ReplicaMessage response) {
        context.effects.send(peer, new ReplicaFrame(stateName, response, 0, NO_COPY, false));
    }

    /** The effects of a durable state, without those that the closed gate keeps from peers and from the disk. */
    Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> guard(
            Effects<ReplicaEnvelope, ReplicaTimer, StateOutput> effects) {
        return new Effects<>() {
            @Override
            public void send(NodeId to, ReplicaEnvelope message) {
                if (!isClosed()) {
                    effects.send(to, message);
                }
            }

            @Override
            public void send(NodeId to, int lane, ReplicaEnvelope message) {
                if (!isClosed()) {
                    effects.send(to, lane, message);
                }
            }

            @Override
            public void emit(StateOutput output) {
                // A state that has not been loaded would overwrite the lineage on disk.
                boolean dropped = isClosed()
                        && (output instanceof ReplicaOutput.Broadcast
                                || (output instanceof ReplicaOutput.Keep && !withheld.isEmpty()));
                if (!dropped) {
                    effects.emit(output);
                }
            }

            @Override
            public void connect(Peer peer) {
                effects.connect(peer);
            }

            @Override
            public void schedule(ReplicaTimer timer, long delayMillis) {
                effects.schedule(timer, delayMillis);
            }

            @Override
            public void cancel(ReplicaTimer timer) {
                effects.cancel(timer);
            }
        };
    }
}
