package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.ReplicaProto;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Branch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Compare;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Declined;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Difference;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Differences;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Digest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Entries;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.EntryDigest;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Fetch;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Leaf;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Push;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Pushed;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Range;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Receipt;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The messages of anti-entropy, and entries in broadcasts, as bytes ({@code replica.proto}). Stateless; any thread.
 * What {@link #decode} and {@link #decodeEntries} return keeps every bound below; the machine decides whether it makes
 * sense.
 */
public final class ReplicaCodec {

    /**
     * The largest encoded message: a chunk of entries or a list of held ones, both about 256 KiB, with some reserve.
     */
    public static final int MAX_BYTES = 512 << 10;

    /** The largest encoded list of entries in a broadcast. */
    public static final int MAX_DELTA_BYTES = 1 << 20;

    private static final int MAX_WANTED = EntryChunk.MAX_RANGES * DigestTree.MAX_LEAF;

    private ReplicaCodec() {}

    /** Encodes a message, to at most {@link #MAX_BYTES} bytes. */
    public static ByteBuffer encode(ReplicaFrame frame) {
        ReplicaMessage message = frame.message();
        ReplicaProto.ReplicaMessage.Builder to = ReplicaProto.ReplicaMessage.newBuilder()
                .setReplica(frame.replica())
                .setSession(message.session())
                .setWallClock(frame.wallMillis())
                .setDegraded(frame.degraded());
        ReplicaSummary state = frame.state();
        if (state != null) {
            to.setState(encode(state));
        }
        if (message instanceof Compare compare) {
            to.setCompare(encode(compare));
        } else if (message instanceof Differences differences) {
            to.setDifferences(encode(differences));
        } else if (message instanceof Fetch fetch) {
            to.setFetch(encode(fetch));
        } else if (message instanceof Entries entries) {
            to.setFetchReply(encode(entries));
        } else if (message instanceof Push push) {
            ReplicaProto.Push.Builder entries = ReplicaProto.Push.newBuilder();
            push.entries().forEach(entry -> entries.addEntries(encode(entry)));
            to.setPush(entries);
        } else if (message instanceof Pushed pushed) {
            to.setPushed(ReplicaProto.Pushed.newBuilder().addAllRefused(pushed.refused()));
        } else if (message instanceof ReplicaMessage.Flush) {
            to.setFlush(ReplicaProto.Flush.getDefaultInstance());
        } else if (message instanceof ReplicaMessage.Flushed flushed) {
            to.setFlushed(ReplicaProto.Flushed.newBuilder()
                    .setStored(flushed.receipt() == Receipt.STORED)
                    .setLeaving(flushed.receipt() == Receipt.LEAVING));
        } else if (message instanceof Declined declined) {
            to.setDeclined(
                    ReplicaProto.Declined.newBuilder().setWhat(declined.what()).setRefusal(declined.refusal()));
        } else {
            throw new UnhandledCaseException(message);
        }
        return to.build().toByteString().asReadOnlyByteBuffer();
    }

    private static ReplicaProto.CopyState.Builder encode(ReplicaSummary state) {
        return ReplicaProto.CopyState.newBuilder()
                .setLineage(state.lineage())
                .setLineageSince(state.lineageSince())
                .setHorizon(state.horizon())
                .setDistance(state.distance())
                .setFull(state.full())
                .setEntries(state.entries())
                .setWithArchive(state.withArchive())
                .setProposal(state.proposal())
                .setMetAt(state.metAt())
                .setProvisional(state.provisional())
                .setOutdatedSince(state.outdatedSince())
                .setMembersAt(state.members().at())
                .addAllMembers(
                        state.members().names().stream().map(NodeId::value).toList());
    }

    private static ReplicaProto.Compare.Builder encode(Compare compare) {
        ReplicaProto.Compare.Builder to = ReplicaProto.Compare.newBuilder();
        for (Digest digest : compare.digests()) {
            to.addDigests(ReplicaProto.PrefixDigest.newBuilder()
                    .setPrefix(encode(digest.prefix()))
                    .setDigest(digest.digest()));
        }
        return to;
    }

    private static ReplicaProto.Differences.Builder encode(Differences differences) {
        ReplicaProto.Differences.Builder to =
                ReplicaProto.Differences.newBuilder().setCompared(differences.compared());
        for (Difference difference : differences.differences()) {
            ReplicaProto.Difference.Builder below =
                    ReplicaProto.Difference.newBuilder().setPrefix(encode(difference.prefix()));
            if (difference instanceof Branch branch) {
                below.setChildren(ReplicaProto.Children.newBuilder().addAllDigests(branch.children()));
            } else if (difference instanceof Leaf leaf) {
                below.setHeld(ReplicaProto.Holding.newBuilder().addAllEntries(encode(leaf.held())));
            } else {
                throw new UnhandledCaseException(difference);
            }
            to.addDifferences(below);
        }
        return to;
    }

    private static ReplicaProto.Fetch.Builder encode(Fetch fetch) {
        ReplicaProto.Fetch.Builder to = ReplicaProto.Fetch.newBuilder().setAfter(fetch.after());
        for (Range range : fetch.ranges()) {
            to.addRanges(ReplicaProto.Range.newBuilder()
                    .setPrefix(encode(range.prefix()))
                    .addAllHave(encode(range.have())));
        }
        return to;
    }

    private static ReplicaProto.FetchReply.Builder encode(Entries entries) {
        ReplicaProto.FetchReply.Builder to = ReplicaProto.FetchReply.newBuilder()
                .addAllWanted(entries.wanted())
                .setFinished(entries.finished())
                .setAfter(entries.after());
        entries.entries().forEach(entry -> to.addEntries(encode(entry)));
        return to;
    }

    private static ReplicaProto.Prefix.Builder encode(HashPrefix prefix) {
        return ReplicaProto.Prefix.newBuilder().setBits(prefix.bits()).setDepth(prefix.depth());
    }

    private static List<ReplicaProto.Held> encode(List<EntryDigest> held) {
        List<ReplicaProto.Held> to = new ArrayList<>(held.size());
        for (EntryDigest entry : held) {
            to.add(ReplicaProto.Held.newBuilder()
                    .setKeyHash(entry.keyHash())
                    .setEntryHash(entry.entryHash())
                    .setVersion(entry.version())
                    .build());
        }
        return to;
    }

    private static ReplicaProto.ReplicaEntry encode(ReplicaEntry entry) {
        ReplicaProto.ReplicaEntry.Builder to = ReplicaProto.ReplicaEntry.newBuilder()
                .setKey(entry.key())
                .setVersion(entry.version())
                .setArchived(entry.isArchived());
        ByteString value = entry.value();
        return (value == null ? to : to.setValue(value)).build();
    }

    /** Encodes the entries of a broadcast. */
    public static ByteBuffer encodeEntries(List<ReplicaEntry> entries) {
        ReplicaProto.ReplicaEntries.Builder to = ReplicaProto.ReplicaEntries.newBuilder();
        entries.forEach(entry -> to.addEntries(encode(entry)));
        return to.build().toByteString().asReadOnlyByteBuffer();
    }

    /**
     * Decodes a message; position and limit of the buffer stay as they are.
     *
     * @return empty for a message kind this version does not know, to be counted and ignored: newer peers may send it
     * @throws MalformedInputException if the bytes are not a message or a bound is exceeded
     */
    public static Optional<ReplicaFrame> decode(ByteBuffer payload) {
        Bounds.atMost("bytes of a replica message", payload.remaining(), MAX_BYTES);
        ReplicaProto.ReplicaMessage from =
                Protobufs.parse("a replica message", () -> ReplicaProto.ReplicaMessage.parseFrom(payload.duplicate()));
        ReplicaMessage message = message(from);
        return message == null
                ? Optional.empty()
                : Optional.of(new ReplicaFrame(
                        from.getReplica(),
                        message,
                        from.getWallClock(),
                        from.hasState() ? decode(from.getState()) : null,
                        from.getDegraded()));
    }

    private static ReplicaSummary decode(ReplicaProto.CopyState from) {
        Bounds.atMost("recorded members", from.getMembersCount(), LastMembers.MAX_NAMES);
        return new ReplicaSummary(
                from.getLineage(),
                from.getLineageSince(),
                from.getHorizon(),
                from.getDistance(),
                from.getFull(),
                from.getEntries(),
                from.getWithArchive(),
                from.getProposal(),
                from.getMetAt(),
                from.getProvisional(),
                from.getOutdatedSince(),
                new LastMembers(
                        from.getMembersAt(),
                        from.getMembersList().stream().map(NodeId::of).toList()));
    }

    private static Receipt receipt(ReplicaProto.Flushed from) {
        return from.getStored() ? Receipt.STORED : from.getLeaving() ? Receipt.LEAVING : Receipt.REFUSED;
    }

    private static @Nullable ReplicaMessage message(ReplicaProto.ReplicaMessage from) {
        long session = from.getSession();
        return switch (from.getBodyCase()) {
            case COMPARE -> new Compare(session, digests(from.getCompare()));
            case DIFFERENCES -> decode(session, from.getDifferences());
            case FETCH -> decode(session, from.getFetch());
            case FETCH_REPLY -> decode(session, from.getFetchReply());
            case PUSH -> {
                atLeastOne("entries in a push", from.getPush().getEntriesCount());
                yield new Push(session, chunk(from.getPush().getEntriesList()));
            }
            case PUSHED -> {
                Bounds.atMost("refused entries", from.getPushed().getRefusedCount(), EntryChunk.MAX_ENTRIES);
                yield new Pushed(session, List.copyOf(from.getPushed().getRefusedList()));
            }
            case FLUSH -> new ReplicaMessage.Flush(session);
            case FLUSHED -> new ReplicaMessage.Flushed(session, receipt(from.getFlushed()));
            case DECLINED -> {
                ReplicaProto.Declined declined = from.getDeclined();
                Bounds.atMost(
                        "characters of what was declined", declined.getWhat().length(), Declined.MAX_TEXT);
                Bounds.atMost("characters of a refusal", declined.getRefusal().length(), Declined.MAX_TEXT);
                yield new Declined(session, declined.getWhat(), declined.getRefusal());
            }
            case BODY_NOT_SET -> null;
        };
    }

    private static List<Digest> digests(ReplicaProto.Compare from) {
        atLeastOne("digests", from.getDigestsCount());
        Bounds.atMost("digests", from.getDigestsCount(), SyncSession.MAX_DIGESTS);
        List<Digest> digests = new ArrayList<>(from.getDigestsCount());
        for (ReplicaProto.PrefixDigest digest : from.getDigestsList()) {
            digests.add(new Digest(prefix(digest.getPrefix()), digest.getDigest()));
        }
        return digests;
    }

    private static Differences decode(long session, ReplicaProto.Differences from) {
        atLeastOne("digests compared", from.getCompared());
        Bounds.atMost("digests compared", from.getCompared(), SyncSession.MAX_DIGESTS);
        Bounds.atMost("differences", from.getDifferencesCount(), SyncSession.MAX_DIGESTS);
        List<Difference> differences = new ArrayList<>(from.getDifferencesCount());
        for (ReplicaProto.Difference difference : from.getDifferencesList()) {
            differences.add(difference(difference));
        }
        return new Differences(session, from.getCompared(), differences);
    }

    private static Difference difference(ReplicaProto.Difference from) {
        HashPrefix prefix = prefix(from.getPrefix());
        return switch (from.getBelowCase()) {
            case CHILDREN -> {
                int children = from.getChildren().getDigestsCount();
                if (children != HashPrefix.FANOUT || prefix.depth() == HashPrefix.MAX_DEPTH) {
                    throw new MalformedInputException("a prefix of a depth below " + HashPrefix.MAX_DEPTH + " has "
                            + HashPrefix.FANOUT + " children, found " + children + " at depth " + prefix.depth());
                }
                yield new Branch(prefix, List.copyOf(from.getChildren().getDigestsList()));
            }
            case HELD -> new Leaf(prefix, held(from.getHeld().getEntriesList()));
            case BELOW_NOT_SET -> throw new MalformedInputException("a difference without children or entries");
        };
    }

    private static Fetch decode(long session, ReplicaProto.Fetch from) {
        atLeastOne("ranges", from.getRangesCount());
        Bounds.atMost("ranges", from.getRangesCount(), EntryChunk.MAX_RANGES);
        List<Range> ranges = new ArrayList<>(from.getRangesCount());
        for (ReplicaProto.Range range : from.getRangesList()) {
            ranges.add(new Range(prefix(range.getPrefix()), held(range.getHaveList())));
        }
        return new Fetch(session, ranges, after(from.getAfter()));
    }

    private static Entries decode(long session, ReplicaProto.FetchReply from) {
        Bounds.atMost("wanted keys", from.getWantedCount(), MAX_WANTED);
        Bounds.atMost("finished ranges", from.getFinished(), EntryChunk.MAX_RANGES);
        return new Entries(
                session,
                chunk(from.getEntriesList()),
                List.copyOf(from.getWantedList()),
                from.getFinished(),
                after(from.getAfter()));
    }

    private static HashPrefix prefix(ReplicaProto.Prefix from) {
        return new HashPrefix(from.getBits(), from.getDepth());
    }

    private static List<EntryDigest> held(List<ReplicaProto.Held> from) {
        Bounds.atMost("entries listed", from.size(), DigestTree.MAX_LEAF);
        List<EntryDigest> held = new ArrayList<>(from.size());
        for (ReplicaProto.Held entry : from) {
            atLeastOne("bytes of a version", entry.getVersion().size());
            Bounds.atMost("bytes of a version", entry.getVersion().size(), ReplicaEntry.MAX_VERSION);
            held.add(new EntryDigest(entry.getKeyHash(), entry.getEntryHash(), entry.getVersion()));
        }
        return held;
    }

    private static ByteString after(ByteString key) {
        Bounds.atMost("bytes of a key", key.size(), ReplicaEntry.MAX_KEY);
        return key;
    }

    private static List<ReplicaEntry> chunk(List<ReplicaProto.ReplicaEntry> from) {
        Bounds.atMost("entries", from.size(), EntryChunk.MAX_ENTRIES);
        return entries(from);
    }

    private static List<ReplicaEntry> entries(List<ReplicaProto.ReplicaEntry> from) {
        List<ReplicaEntry> entries = new ArrayList<>(from.size());
        for (ReplicaProto.ReplicaEntry entry : from) {
            atLeastOne("bytes of a key", entry.getKey().size());
            Bounds.atMost("bytes of a key", entry.getKey().size(), ReplicaEntry.MAX_KEY);
            atLeastOne("bytes of a version", entry.getVersion().size());
            Bounds.atMost("bytes of a version", entry.getVersion().size(), ReplicaEntry.MAX_VERSION);
            Bounds.atMost("bytes of a value", entry.getValue().size(), ReplicaEntry.MAX_VALUE);
            ReplicaEntry read =
                    new ReplicaEntry(entry.getKey(), entry.getVersion(), entry.hasValue() ? entry.getValue() : null);
            entries.add(entry.getArchived() ? read.archived() : read);
        }
        return entries;
    }

    /**
     * Decodes the entries of a broadcast; position and limit of the buffer stay as they are.
     *
     * @throws MalformedInputException if the bytes are not entries or a bound is exceeded
     */
    public static List<ReplicaEntry> decodeEntries(ByteBuffer payload) {
        Bounds.atMost("bytes of entries", payload.remaining(), MAX_DELTA_BYTES);
        ReplicaProto.ReplicaEntries from = Protobufs.parse(
                "entries of a replica", () -> ReplicaProto.ReplicaEntries.parseFrom(payload.duplicate()));
        return entries(from.getEntriesList());
    }

    private static void atLeastOne(String what, int found) {
        if (found == 0) {
            throw new MalformedInputException("no " + what);
        }
    }
}
