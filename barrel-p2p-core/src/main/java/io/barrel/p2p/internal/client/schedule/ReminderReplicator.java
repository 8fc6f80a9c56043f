package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.client.HandlerRegistry;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.internal.state.job.ScheduleCommand;
import io.barrel.p2p.internal.state.schedule.ScheduleReplica;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.schedule.NotCopiedException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Replicates an entry of this node to the disk of a neighbour, and stores such copies for others. Any thread. */
public final class ReminderReplicator implements Capability {

    static final String ADDRESS = Messaging.RESERVED_PREFIX + "hold";

    /** How many neighbours are asked, one after the other. */
    private static final int MAX_NEIGHBOURS = 3;

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<Optional<? extends StateGateway>> running;
    private final Supplier<List<NodeId>> neighbours;
    private final Messaging messaging;

    /** Creates a replicator; no handler is registered yet. */
    public ReminderReplicator(
            Supplier<Optional<? extends StateGateway>> running,
            Supplier<List<NodeId>> neighbours,
            Messaging messaging) {
        this.running = running;
        this.neighbours = neighbours;
        this.messaging = messaging;
    }

    @Override
    public void registerHandlers(HandlerRegistry handlers) {
        handlers.add(ADDRESS, MessageHandler.unordered(this::onCopyRequest));
    }

    private CompletionStage<ByteBuffer> onCopyRequest(Message message) {
        StateGateway node = running.get().orElseThrow(() -> new IllegalStateException("the node has stopped"));
        List<ReplicaEntry> entries = ReplicaCodec.decodeEntries(message.payload());
        return node.submit(new ScheduleCommand.StoreCopy(message.from(), entries))
                .thenCompose(answer -> answer.outcome() == CommandResult.Outcome.DONE
                        ? node.awaitOnDisk(ScheduleReplica.NAME)
                        : CompletableFuture.failedFuture(new IllegalStateException(answer.detail())))
                .thenApply(stored -> ByteBuffer.allocate(0));
    }

    /**
     * Requests a neighbour to store entries. Without any, this finds whether a neighbour could.
     *
     * @return completes when they are on its disk; fails with {@link NotCopiedException} if no neighbour confirms that
     */
    public CompletionStage<Void> copy(List<ReplicaEntry> entries) {
        return copy(
                ReplicaCodec.encodeEntries(entries),
                neighbours.get().stream().limit(MAX_NEIGHBOURS).toList());
    }

    private CompletionStage<Void> copy(ByteBuffer entry, List<NodeId> to) {
        if (to.isEmpty()) {
            return CompletableFuture.failedFuture(new NotCopiedException(
                    "This node keeps the reminder, but no neighbour has acknowledged a copy on its own disk"));
        }
        return messaging
                .request(to.get(0), ADDRESS, entry.duplicate(), REQUEST_TIMEOUT)
                .thenAccept(stored -> {})
                .exceptionallyCompose(failure -> copy(entry, to.subList(1, to.size())));
    }
}
