package io.barrel.p2p.internal.client.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.RacingNode;
import io.barrel.p2p.internal.client.Undeclared;
import io.barrel.p2p.internal.state.claim.ClaimCommand;
import io.barrel.p2p.internal.state.claim.SeatNotice;
import io.barrel.p2p.internal.state.claim.ShardEvents;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A group of one partition, whose listener the test calls by hand. */
class ShardingClientTests {

    private static final ShardOptions OPTIONS =
            ShardOptions.builder().partitions(1).build();

    private final RacingNode node = new RacingNode();
    private final Claims claims = new Claims(node::ifRunning);
    private final ShardingClient shards = new ShardingClient(claims);
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<String> calls = new ArrayList<>();

    private class RecordingListener implements ShardListener {

        @Override
        public void acquired(int partition, Fence fence) {
            calls.add("acquired");
        }

        @Override
        public void releasing(int partition) {
            calls.add("releasing");
        }

        @Override
        public void lost(int partition) {
            calls.add("lost");
        }
    }

    private ShardGroup joinAndAcquire(ShardListener listener) {
        claims.runEachOn(kind -> tasks::add);
        ShardGroup group = shards.join("orders", OPTIONS, listener);
        claims.onNotice(new SeatNotice.Granted(ShardEvents.NAMES.group("orders"), 0, new Fence(1, node.name())));
        runTasks();
        return group;
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    @Test
    void groupThatIsJoinedAgainWhileItsPredecessorLeavesStaysJoined() {
        joinAndAcquire(new RecordingListener()).close();
        Runnable joinAgain = () -> shards.join("orders", OPTIONS, new RecordingListener());

        node.race(ClaimCommand.Quit.class, this::runTasks, joinAgain);

        assertThat(calls).containsExactly("acquired", "releasing");
        assertThat(node.commands).last().isInstanceOf(ClaimCommand.Enter.class);
    }

    @Test
    void closedGroupWhoseListenerOutlastsARestartIsNotJoinedAgain() {
        joinAndAcquire(new RecordingListener()).close();
        assertThat(shards.onLeaving()).isNotDone();
        node.commands.clear();

        shards.onStarted();
        claims.onStarted();
        claims.onNotice(new SeatNotice.Granted(ShardEvents.NAMES.group("orders"), 0, new Fence(2, node.name())));
        runTasks();

        assertThat(calls).containsExactly("acquired", "lost");
        assertThat(node.commands).noneMatch(ClaimCommand.Enter.class::isInstance);
    }

    @Test
    void partitionIsLostIfAcquiredThrowsACheckedException() {
        joinAndAcquire(new RecordingListener() {
            @Override
            public void acquired(int partition, Fence fence) {
                Undeclared.raise(new IOException("no disk"));
            }
        });

        assertThat(calls).containsExactly("lost");
        assertThat(node.commands).last().isInstanceOf(ClaimCommand.Decline.class);
    }
}
