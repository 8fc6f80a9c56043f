package io.barrel.p2p.schedule;

import io.barrel.p2p.capability.Capability;
import io.barrel.p2p.messaging.Handlers;
import io.barrel.p2p.messaging.Message;
import io.barrel.p2p.messaging.MessageHandler;
import io.barrel.p2p.messaging.Messaging;
import io.barrel.p2p.replica.Answer;
import io.barrel.p2p.replica.PartPort;
import io.barrel.p2p.replica.ReplicaCodec;
import io.barrel.p2p.replica.ReplicaEntry;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Replicates an entry of this node to the disk of a neighbour, and stores such copies for others. Any thread. */
public final class ReminderCopies implements Capability {

    static final String ADDRESS = Messaging.RESERVED_PREFIX + "hold";

    /** How many neighbours are asked, one after the other. */
    private static final int ASKED = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Supplier<Optional<? extends PartPort>> running;
    private final Supplier<List<NodeId>> neighbours;
    private final Messaging messaging;

    /** Creates it; no handler is registered yet. */
    public ReminderCopies(
            Supplier<Optional<? extends PartPort>> running, Supplier<List<NodeId>> neighbours, Messaging messaging) {
        this.running = running;
        this.neighbours = neighbours;
        this.messaging = messaging;
    }

    @Override
    public void registerHandlers(Handlers handlers) {
        handlers.add(ADDRESS, MessageHandler.unordered(this::hold));
    }

    private CompletionStage<ByteBuffer> hold(Message message) {
        PartPort node = running.get().orElseThrow(() -> new IllegalStateException("the node has stopped"));
        List<ReplicaEntry> entries = ReplicaCodec.decodeEntries(message.payload());
        return node.tell(new ScheduleCommand.Hold(message.from(), entries))
                .thenCompose(answer -> answer.outcome() == Answer.Outcome.DONE
                        ? node.stored(ScheduleReplica.NAME)
                        : CompletableFuture.failedFuture(new IllegalStateException(answer.detail())))
                .thenApply(stored -> ByteBuffer.allocate(0));
    }

    /**
     * Requests a neighbour to store an entry.
     *
     * @return completes when it is on its disk; fails with {@link NotCopiedException} if no neighbour confirms that
     */
    public CompletionStage<Void> copy(ReplicaEntry entry) {
        return copy(
                ReplicaCodec.encodeEntries(List.of(entry)),
                neighbours.get().stream().limit(ASKED).toList());
    }

    private CompletionStage<Void> copy(ByteBuffer entry, List<NodeId> to) {
        if (to.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new NotCopiedException(
                            "The reminder is on the disk of this node, but no neighbour has confirmed that it has it on its disk"));
        }
        return messaging
                .request(to.get(0), ADDRESS, entry.duplicate(), PATIENCE)
                .thenAccept(stored -> {})
                .exceptionallyCompose(failure -> copy(entry, to.subList(1, to.size())));
    }
}
