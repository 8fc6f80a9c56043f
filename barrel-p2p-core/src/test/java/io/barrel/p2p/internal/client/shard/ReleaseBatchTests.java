package io.barrel.p2p.internal.client.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.protocol.replica.StateCommand;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReleaseBatchTests {

    private static final Fence FENCE = new Fence(1, NodeId.of("orders@host-1"));

    private final List<Set<Integer>> released = new ArrayList<>();
    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final ReleaseBatch batch = new ReleaseBatch("orders", new Claims(() -> Optional.of(new RecordingNode())));

    @Test
    void firstPartitionIsHandedOverAtOnceAndThoseThatFollowTogether() {
        batch.add(1, FENCE);
        batch.add(2, FENCE);
        batch.add(3, FENCE);
        assertThat(released).containsExactly(Set.of(1));
        timers.remove().run();
        assertThat(released).containsExactly(Set.of(1), Set.of(2, 3));
    }

    @Test
    void partitionAfterAnIntervalWithoutAnyIsHandedOverAtOnce() {
        batch.add(1, FENCE);
        timers.remove().run();
        assertThat(timers).isEmpty();
        batch.add(2, FENCE);
        assertThat(released).containsExactly(Set.of(1), Set.of(2));
    }

    @Test
    void restartedNodeDoesNotWaitForTheTimerThatItsStopDropped() {
        batch.add(1, FENCE);
        batch.add(2, FENCE);
        batch.clear();
        batch.add(3, FENCE);
        assertThat(released).containsExactly(Set.of(1), Set.of(3));
    }

    private final class RecordingNode implements ClaimPort {

        @Override
        public CompletableFuture<CommandResult> submit(StateCommand command) {
            released.add(((ClaimCommand.ReleasedAll) command).seats().keySet());
            return CompletableFuture.completedFuture(CommandResult.DONE);
        }

        @Override
        public Runnable schedule(long delayMillis, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }

        @Override
        public <P extends ReplicatedState> P state(String name, Class<P> type) {
            throw new IllegalArgumentException("this node has no part " + name);
        }

        @Override
        public long now() {
            return 0;
        }

        @Override
        public long wallMillis() {
            return 0;
        }
    }
}
