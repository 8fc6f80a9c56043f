package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Range;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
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
record EntryChunk(List<ReplicaEntry> entries, int finished, ByteString after) {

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
    static EntryChunk collect(EntryDiff diff, List<Range> ranges, ByteString after, Predicate<ReplicaEntry> withheld) {
        Collector collector = new Collector(diff, after, withheld);
        for (int i = 0; i < ranges.size(); i++) {
            if (!collector.collect(ranges.get(i))) {
                return new EntryChunk(collector.entries, i, collector.cursor);
            }
        }
        return new EntryChunk(collector.entries, ranges.size(), ByteString.EMPTY);
    }

    private static final class Collector {
        final EntryDiff diff;
        final Predicate<ReplicaEntry> withheld;
        final List<ReplicaEntry> entries = new ArrayList<>();
        ByteString cursor;
        int bytes;

        Collector(EntryDiff diff, ByteString after, Predicate<ReplicaEntry> withheld) {
            this.withheld = withheld;
            this.diff = diff;
            this.cursor = after;
        }

        /** Whether the whole range fitted in. */
        boolean collect(Range range) {
            boolean finished = diff.walk(range.prefix(), cursor, entry -> offer(entry, range));
            if (finished) {
                cursor = ByteString.EMPTY;
            }
            return finished;
        }

        private boolean offer(ReplicaEntry entry, Range range) {
            if (diff.isMissingAtPeer(entry, range.have()) && !withheld.test(entry)) {
                boolean fits = entries.size() < MAX_ENTRIES && bytes + entry.bytes() <= MAX_BYTES;
                if (!fits && !entries.isEmpty()) {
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
