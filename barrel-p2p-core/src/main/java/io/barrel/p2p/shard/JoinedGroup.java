package io.barrel.p2p.shard;

import com.dynatrace.hash4j.hashing.Hashing;
import io.barrel.p2p.claim.Callback;
import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.claim.SeatListener;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** How this node takes part in one group. Any thread. */
final class JoinedGroup implements ShardGroup, SeatListener {

    private final String name;
    private final String group;
    private final int partitions;
    private final ShardListener listener;
    private final Claims claims;
    private final BiPredicate<String, JoinedGroup> forget;
    private final Map<Integer, OwnPartition> own = new ConcurrentHashMap<>();

    /** Creates the participation in a group, without partitions yet. */
    JoinedGroup(
            String name,
            String group,
            int partitions,
            ShardListener listener,
            Claims claims,
            BiPredicate<String, JoinedGroup> forget) {
        this.name = name;
        this.group = group;
        this.partitions = partitions;
        this.listener = listener;
        this.claims = claims;
        this.forget = forget;
    }

    @Override
    public void granted(int seat, Fence fence) {
        OwnPartition granted = new OwnPartition(seat, fence, listener, task -> claims.execute(Callback.SHARDS, task));
        own.put(seat, granted);
        granted.acquired();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // a listener that fails is logged
    public void releasing(int seat, Fence fence) {
        OwnPartition moves = own(seat, fence);
        if (moves != null) {
            moves.release().thenRun(() -> claims.released(group, seat, fence));
        }
    }

    @Override
    public void lost(int seat, Fence fence, LossReason reason) {
        OwnPartition lost = own(seat, fence);
        if (lost != null && own.remove(seat, lost)) {
            lost.lost();
        }
    }

    private @Nullable OwnPartition own(int seat, Fence fence) {
        OwnPartition held = own.get(seat);
        return held != null && held.fence().equals(fence) ? held : null;
    }

    /** Gives up all partitions. Completes when the application has finished with them and others may take them. */
    CompletableFuture<Void> retire() {
        return released().thenCompose(done -> claims.pause(group));
    }

    private CompletableFuture<Void> released() {
        return CompletableFuture.allOf(
                own.values().stream().map(OwnPartition::release).toArray(CompletableFuture[]::new));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // failures are logged where they happen
    public void close() {
        if (forget.test(name, this)) {
            released().thenCompose(done -> claims.quit(group));
        }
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
        OwnPartition held = own.get(partition);
        return held != null && claims.isAwake() ? Optional.of(held.fence()) : Optional.empty();
    }

    @Override
    public void refused(int partition, Fence recorded) {
        check(partition);
        OwnPartition held = own.get(partition);
        if (held != null) {
            claims.refused(group, partition, held.fence(), recorded);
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
        return claims.isAwake() ? new TreeSet<>(own.keySet()) : Set.of();
    }
}
