package io.barrel.p2p.internal.protocol.replica;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The {@linkplain ReplicaSummary#lineage lineages} of the durable states in one data directory or database.
 *
 * @param numbers 0 for a state that has none
 */
public record Lineages(List<Long> numbers) {

    /** Those of a disk, from its entries. */
    public static Lineages ofDisk(Stream<ReplicaEntry> entries) {
        return new Lineages(entries.filter(entry -> entry.key().equals(ReplicaHistory.KEY))
                .map(entry -> {
                    ReplicaHistory history = new ReplicaHistory(() -> 0, output -> {});
                    history.restore(entry);
                    return history.lineage();
                })
                .toList());
    }

    /** Those of a shared store, from the heads of its states. */
    public static Lineages ofStore(Stream<SharedStore.Head> heads) {
        return new Lineages(heads.map(head -> StoreCheckpoint.of(head.entry()))
                .filter(Objects::nonNull)
                .map(checkpoint -> checkpoint.copy().lineage())
                .toList());
    }

    /** The history record of a disk with another origin, which is the same on all disks that this owner adopts. */
    public static ReplicaEntry withNewOrigin(ReplicaEntry history, String owner) {
        return ReplicaHistory.withOriginShifted(history, owner.hashCode() << 2 | 2);
    }

    /** Whether a lineage has the origin of one of these. Lineages are random, so one state is proof enough. */
    public boolean includes(long lineage) {
        return lineage != 0 && numbers.stream().anyMatch(own -> own != 0 && !ReplicaHistory.areForeign(own, lineage));
    }
}
