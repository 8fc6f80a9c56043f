package io.barrel.p2p.replica;

import io.barrel.p2p.replica.ReplicaMessage.Range;
import io.barrel.p2p.shaded.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * One page of the entries that a peer lacks, sized for one message. The cursor is a key instead of kept state, because
 * entries may be added and removed between two chunks.
 *
 * @param entries the entries that the other node lacks
 * @param finished how many of the ranges, from the first, are complete
 * @param after the last key that was considered in the next range; empty if none was
 */
record Chunk(List<ReplicaEntry> entries, int finished, ByteString after) {

    /** Max entries of a chunk. */
    static final int MAX_ENTRIES = 512;

    /** Max bytes of a chunk that has more than one entry: keys, versions and values. */
    static final int MAX_BYTES = 256 << 10;

    /** Max ranges a chunk is collected from. */
    static final int MAX_RANGES = 64;

    /**
     * The next chunk. Scans at most 512 entries that are sent, and 32 for each range that are not.
     *
     * @param ranges at most {@link #MAX_RANGES}; {@code have} is what the other node holds
     * @param after the key after which to continue in the first range; empty to begin
     * @param withheld whether an entry that the other node lacks is not to be sent all the same
     */
    static Chunk collect(Differing differing, List<Range> ranges, ByteString after, Predicate<ReplicaEntry> withheld) {
        Collector collector = new Collector(differing, after, withheld);
        for (int i = 0; i < ranges.size(); i++) {
            if (!collector.collect(ranges.get(i))) {
                return new Chunk(collector.entries, i, collector.cursor);
            }
        }
        return new Chunk(collector.entries, ranges.size(), ByteString.EMPTY);
    }

    private static final class Collector {
        final Differing differing;
        final Predicate<ReplicaEntry> withheld;
        final List<ReplicaEntry> entries = new ArrayList<>();
        ByteString cursor;
        int bytes;

        Collector(Differing differing, ByteString after, Predicate<ReplicaEntry> withheld) {
            this.withheld = withheld;
            this.differing = differing;
            this.cursor = after;
        }

        /** Whether the whole range fitted in. */
        boolean collect(Range range) {
            boolean finished = differing.walk(range.prefix(), cursor, entry -> offer(entry, range));
            if (finished) {
                cursor = ByteString.EMPTY;
            }
            return finished;
        }

        private boolean offer(ReplicaEntry entry, Range range) {
            if (differing.isLacking(entry, range.have()) && !withheld.test(entry)) {
                boolean room = entries.size() < MAX_ENTRIES && bytes + entry.bytes() <= MAX_BYTES;
                if (!room && !entries.isEmpty()) {
                    return false;
                }
                entries.add(entry);
                bytes += entry.bytes();
            }
            cursor = entry.key();
            return true;
        }
    }
}
