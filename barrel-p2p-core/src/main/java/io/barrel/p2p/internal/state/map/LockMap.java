package io.barrel.p2p.internal.state.map;

import io.barrel.p2p.internal.protocol.replica.CommandResult;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.StateGateway;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.protocol.replica.SyncView;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The map in which a running node keeps the records of locks. Because it is a map, nodes that know no locks replicate
 * it too, keep it on disk and hand it over. It is not listed among the maps of the application. Any thread, except
 * {@link #entry}.
 */
public final class LockMap {

    static final String NAME = "barrel_p2p:locks";

    private final StateGateway node;
    private final MapsReplica replica;

    /** The map of that node. */
    public LockMap(StateGateway node) {
        this.node = node;
        this.replica = node.state(MapsReplica.NAME, MapsReplica.class);
    }

    /** The keys whose values have changed according to a notice of any replicated state. */
    public static Set<ByteString> changed(StateNotice notice) {
        return notice instanceof MapNotice mapNotice ? mapNotice.changed().getOrDefault(NAME, Set.of()) : Set.of();
    }

    /** The keys that have a value; changes with the map. */
    public Set<ByteString> keys() {
        return replica.view().keys(NAME);
    }

    /** The value of a key; null if it has none. */
    public @Nullable ByteString get(ByteString key) {
        return replica.view().get(NAME, key);
    }

    /** Whether this node has the entries of its cluster. */
    public SyncView.Phase phase() {
        return replica.sync().phase();
    }

    /** Sets the value of a key for some milliseconds. Completes as {@link StateGateway#submit} does. */
    public CompletableFuture<CommandResult> put(ByteString key, ByteString value, long ttlMillis) {
        return node.submit(new MapChange.Put(NAME, key, value, ttlMillis, false, ReplicatedMaps.MAX_ENTRIES));
    }

    /** As {@link StateGateway#awaitOnDisk}. */
    public CompletableFuture<Void> stored() {
        return node.awaitOnDisk(MapsReplica.NAME);
    }

    /** The entry of a key with its version, for {@link #copy} on another node. On the loop. */
    public Optional<ByteBuffer> entry(ByteString key) {
        return Optional.ofNullable(replica.map().replica().get(MapEntryCodec.encode(new MapKey(NAME, key))))
                .map(entry -> ReplicaCodec.encodeEntries(List.of(entry)));
    }

    /**
     * Takes the {@link #entry} of another node.
     *
     * @return completes when it is on the disk of this node; fails if it was refused or cannot be written
     * @throws MalformedInputException if it is not one entry of this map
     */
    public CompletableFuture<Void> copy(NodeId from, ByteBuffer entry) {
        List<ReplicaEntry> entries = ReplicaCodec.decodeEntries(entry);
        if (entries.size() != 1
                || !MapEntryCodec.key(entries.get(0).key()).map().equals(NAME)) {
            throw new MalformedInputException("a copy must be one entry of " + NAME);
        }
        return node.submit(new MapCopy(from, entries.get(0)))
                .thenCompose(result -> result.outcome() == CommandResult.Outcome.DONE
                        ? stored()
                        : CompletableFuture.failedFuture(new IllegalStateException(result.detail())));
    }
}
