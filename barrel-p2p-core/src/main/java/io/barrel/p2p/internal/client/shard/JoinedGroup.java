package io.barrel.p2p.internal.client.shard;

import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.shard.ShardListenerInvoker.Method;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.internal.state.claim.SeatListener;
import io.barrel.p2p.shard.ShardGroup;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link ShardGroup}: maps the seats that this node holds in one group to partitions.
 *
 * <p>The loop reports the seats, and any thread may call the rest. Its monitor guards the changes of its state, and is
 * taken before that of a partition.
 */
final class JoinedGroup implements ShardGroup, SeatListener {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.shard.JoinedGroup");

    private enum State {
        JOINED,
        /** The listener releases its partitions, and gets no more. */
        RETIRING,
        /** The listener has lost its partitions. They are handed over together. */
        ABANDONED
    }

    private final String name;
    private final String group;
    private final int partitions;
    private final Claims claims;
    private final ShardListenerInvoker invoker;
    private final ReleaseBatch released;
    private final Consumer<JoinedGroup> onClose;
    private final List<LocalPartition> localPartitions;

    /** Written under the lock of this object, which is never taken by a thread that holds a partition's lock. */
    private volatile State state = State.JOINED;

    private boolean closed;

    /** The name of this node, from the first fence that it got. */
    private volatile @Nullable NodeId self;

    /** Creates the participation in a group, without partitions yet. */
    JoinedGroup(
            String name,
            String group,
            ShardOptions options,
            ShardListener listener,
            Claims claims,
            Consumer<JoinedGroup> onClose) {
        this.name = name;
        this.group = group;
        this.partitions = options.partitions();
        this.claims = claims;
        this.onClose = onClose;
        this.invoker = new ShardListenerInvoker(name, options, claims);
        this.released = new ReleaseBatch(group, claims);
        this.localPartitions = IntStream.range(0, partitions)
                .mapToObj(partition -> new LocalPartition(group, partition, listener, invoker, released, claims))
                .toList();
    }

    @Override
    public synchronized void onGranted(int seat, Fence fence) {
        self = fence.holder();
        if (state == State.JOINED) {
            localPartitions.get(seat).onGranted(fence);
        } else if (state == State.RETIRING) {
            released.add(seat, fence);
        }
    }

    @Override
    public void onReleasing(int seat, Fence fence) {
        if (has(seat, fence)) {
            localPartitions.get(seat).release();
        }
    }

    @Override
    public synchronized void onMoveCancelled(int seat, Fence fence) {
        if (state == State.JOINED && has(seat, fence)) {
            localPartitions.get(seat).cancelRelease();
        }
    }

    @Override
    public void onLost(int seat, Fence fence, LossReason reason) {
        if (has(seat, fence) && reason == LossReason.MOVED) {
            localPartitions.get(seat).onMoved();
        } else if (has(seat, fence)) {
            localPartitions.get(seat).lose();
        }
    }

    /** A notice may be about a seat of an earlier participation with more partitions. */
    private boolean has(int seat, Fence fence) {
        return seat < partitions && localPartitions.get(seat).has(fence);
    }

    /** The node starts. A closed group whose listener has outlasted the stop is not joined again. */
    @SuppressWarnings("FutureReturnValueIgnored") // quitting does not fail
    synchronized void started() {
        if (closed) {
            claims.quit(group, this);
        } else {
            state = State.JOINED;
        }
        localPartitions.forEach(LocalPartition::clearFailure);
        released.clear();
        invoker.restart();
    }

    /** Gives up all partitions until the next start. Completes when the application has finished with them. */
    CompletableFuture<Void> retire() {
        return releaseAll().thenCompose(done -> pause());
    }

    /** Leaves the group until the next start. Other nodes get the partitions that are left. */
    CompletableFuture<Void> pause() {
        // If a listener was late, the node may have started again already.
        return state == State.JOINED ? CompletableFuture.completedFuture(null) : claims.pause(group, this);
    }

    /** Gives up all partitions for good. Completes when the application has finished with them. */
    CompletableFuture<Void> quit() {
        synchronized (this) {
            closed = true;
        }
        return releaseAll().thenCompose(done -> claims.quit(group, this));
    }

    /** Each partition is handed over as soon as the listener has released it. */
    private CompletableFuture<Void> releaseAll() {
        synchronized (this) {
            if (state == State.JOINED) {
                state = State.RETIRING;
                claims.drain(group);
                localPartitions.forEach(LocalPartition::release);
            }
        }
        return finished();
    }

    /**
     * Calls {@code onLost} for each partition that the listener still has, and takes no more until the next start.
     *
     * @return completes when these calls have returned; at once if no thread is left for them
     */
    CompletableFuture<Void> abandon() {
        invoker.stopping();
        int lost = 0;
        synchronized (this) {
            for (LocalPartition partition : localPartitions) {
                lost += partition.lose() ? 1 : 0;
            }
            if (lost > 0 && state == State.RETIRING) {
                log.atWarn()
                        .addKeyValue("shards", name)
                        .log(
                                "Stopping before the listener has released {} of the group {}. Unreleased"
                                        + " partitions are reported as lost. Make releasing faster, or raise"
                                        + " ShardOptions.releaseThreads or claim.stop-timeout",
                                Problem.count(lost, "partition"),
                                name);
            }
            state = State.ABANDONED;
        }
        return invoker.queue(Method.LOST).isStalled() ? CompletableFuture.completedFuture(null) : finished();
    }

    private CompletableFuture<Void> finished() {
        return CompletableFuture.allOf(
                localPartitions.stream().map(LocalPartition::finished).toArray(CompletableFuture[]::new));
    }

    /** The node stops, and the grace period of listeners is over. */
    void stopping() {
        long left = localPartitions.stream().filter(LocalPartition::isLosing).count();
        if (left > 0 && !invoker.queue(Method.LOST).isStalled()) {
            log.atWarn()
                    .addKeyValue("shards", name)
                    .log(
                            "Stopping before ShardListener.lost has returned for {} of the group {},"
                                    + " which other nodes may own by now. The calls continue as long as the JVM runs",
                            Problem.count(left, "partition"),
                            name);
        }
    }

    /** The partitions whose latest {@code acquired} on this node threw, and that no other node has taken since. */
    List<Integer> failed() {
        GroupView view = claims.group(group);
        List<Integer> failed = new ArrayList<>();
        for (LocalPartition partition : localPartitions) {
            Fence holder = view.holder(partition.number());
            if (holder != null && !holder.holder().equals(self)) {
                partition.clearFailure();
            } else if (partition.hasFailed()) {
                failed.add(partition.number());
            }
        }
        return failed;
    }

    /** How many partitions this node has whose {@code acquired} has not returned yet, without those that failed. */
    int acquiring() {
        return count(partition -> partition.isAcquiring() && !partition.hasFailed());
    }

    /** How many partitions the listener works on. */
    int active() {
        return count(partition -> partition.held() != null && !partition.isAcquiring());
    }

    private int count(Predicate<LocalPartition> which) {
        return (int) localPartitions.stream().filter(which).count();
    }

    @Override
    public void close() {
        onClose.accept(this);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int partitions() {
        return partitions;
    }

    @Override
    public int partition(ByteBuffer key) {
        byte[] bytes = new byte[key.remaining()];
        key.duplicate().get(bytes);
        return partition(bytes);
    }

    @Override
    public int partition(String key) {
        return partition(key.getBytes(StandardCharsets.UTF_8));
    }

    private int partition(byte[] key) {
        return (int) Long.remainderUnsigned(Hashing.xxh3_64().hashBytesToLong(key), partitions);
    }

    @Override
    public Optional<NodeId> owner(int partition) {
        check(partition);
        return Optional.ofNullable(claims.group(group).holder(partition)).map(Fence::holder);
    }

    @Override
    public Optional<Fence> held(int partition) {
        check(partition);
        Fence held = localPartitions.get(partition).held();
        return held != null && claims.isResponsive(false) ? Optional.of(held) : Optional.empty();
    }

    @Override
    public void refused(int partition, Fence recorded) {
        check(partition);
        Fence held = localPartitions.get(partition).held();
        if (held != null) {
            claims.refused(group, partition, held, recorded);
        }
    }

    private void check(int partition) {
        if (partition < 0 || partition >= partitions) {
            throw new IllegalArgumentException(
                    "The group " + name + " has partitions 0 to " + (partitions - 1) + ", not " + partition);
        }
    }

    @Override
    public Set<Integer> held() {
        if (!claims.isResponsive(false)) {
            return new TreeSet<>();
        }
        return localPartitions.stream()
                .filter(partition -> partition.held() != null)
                .map(LocalPartition::number)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
