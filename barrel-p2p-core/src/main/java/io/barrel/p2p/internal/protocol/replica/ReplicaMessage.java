package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.util.List;

/**
 * The anti-entropy messages by which two replicas find and repair their differences (docs/contributing/protocol.md).
 * One sends requests, one at a time; the other responds to each without keeping state. Lists must not be changed.
 */
public sealed interface ReplicaMessage {

    /** The id of the sync session, chosen at random by the initiator; a response repeats it. */
    long session();

    /**
     * Asks where the receiver differs from the sender below these prefixes.
     *
     * @param digests 1 to 64
     */
    record Compare(long session, List<Digest> digests) implements ReplicaMessage {}

    /**
     * Answers {@link Compare}.
     *
     * @param compared how many of the digests, from the first, are answered; at least 1
     * @param differences what the sender holds below those that differ, in their order; those equal are left out
     */
    record Differences(long session, int compared, List<Difference> differences) implements ReplicaMessage {}

    /**
     * Asks for the entries in ranges that the sender lacks, or holds in another or older version.
     *
     * @param ranges 1 to 64
     * @param after continue after this key in the first range; empty to begin
     */
    record Fetch(long session, List<Range> ranges, ByteString after) implements ReplicaMessage {}

    /**
     * Answers {@link Fetch}.
     *
     * @param entries at most 512 and about 256 KiB
     * @param wanted hashes of keys, listed in finished ranges, that the answering node lacks or holds in another or
     *     older version
     * @param finished how many ranges, from the first, are answered completely
     * @param after the last key that was considered in the next range; empty if none was
     */
    record Entries(long session, List<ReplicaEntry> entries, List<Long> wanted, int finished, ByteString after)
            implements ReplicaMessage {}

    /**
     * Entries that the receiver lacks.
     *
     * @param entries 1 to 512, and about 256 KiB
     */
    record Push(long session, List<ReplicaEntry> entries) implements ReplicaMessage {}

    /**
     * Answers {@link Push}: the next one may be sent.
     *
     * @param refused the positions of the entries that were refused
     */
    record Pushed(long session, List<Integer> refused) implements ReplicaMessage {}

    /** The last request of a node that stops: asks the receiver to store what it got in this sync session. */
    record Flush(long session) implements ReplicaMessage {}

    /** Answers {@link Flush}. */
    record Flushed(long session, Receipt receipt) implements ReplicaMessage {}

    /** What became of the entries that a node has handed over, from the worst to the best. */
    enum Receipt {
        /** The peer has no capacity for them, its disk fails, or its release sends no receipt. */
        REFUSED,
        /** The peer stops as well. */
        LEAVING,
        /** They are on the disk of the peer, which stays. */
        STORED
    }

    /**
     * An entry that the receiver sent was refused. Neither a request nor a response; it is for the receiver's log.
     *
     * @param session without meaning
     * @param what what was refused, at most {@link #MAX_TEXT} characters
     * @param refusal why: a word of {@link ReplicaPolicy.Refusal} or of a later version, at most {@link #MAX_TEXT}
     *     characters
     */
    record Declined(long session, String what, String refusal) implements ReplicaMessage {

        /** The longest text, in characters. */
        public static final int MAX_TEXT = 256;
    }

    /**
     * A digest of all entries below a prefix.
     *
     * @param digest the sum of their hashes, modulo 2^64; 0 if there is none
     */
    record Digest(HashPrefix prefix, long digest) {}

    /** What a node holds below a prefix, sent because the digests differ. */
    sealed interface Difference {

        /** The prefix asked about. */
        HashPrefix prefix();
    }

    /**
     * More than 32 entries.
     *
     * @param prefix at most 15 deep
     * @param children the digests of its 16 children
     */
    record Branch(HashPrefix prefix, List<Long> children) implements Difference {}

    /**
     * At most 32 entries.
     *
     * @param held all of them
     */
    record Leaf(HashPrefix prefix, List<EntryDigest> held) implements Difference {}

    /**
     * A prefix, and what the node that asks holds below it.
     *
     * @param have at most 32
     */
    record Range(HashPrefix prefix, List<EntryDigest> have) {}

    /**
     * Identifies an entry that a node holds, without its key and value.
     *
     * @param keyHash the hash of its key
     * @param entryHash the hash of the whole entry
     * @param version its version, 1 to 267 bytes
     */
    record EntryDigest(long keyHash, long entryHash, ByteString version) {

        static EntryDigest of(ReplicaEntry entry) {
            return new EntryDigest(entry.keyHash(), entry.hash(), entry.version());
        }
    }
}
