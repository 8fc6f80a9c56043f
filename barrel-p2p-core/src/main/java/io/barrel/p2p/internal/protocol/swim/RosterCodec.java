package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.event.SuspicionReason;
import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.Limits;
import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.framing.SessionCodec;
import io.barrel.p2p.internal.base.proto.RosterProto;
import io.barrel.p2p.internal.base.proto.SessionProto;
import io.barrel.p2p.internal.protocol.replica.ReplicaCodec;
import io.barrel.p2p.internal.protocol.replica.ReplicaEntry;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Members as entries of a replica, and changes of them as broadcasts ({@code roster.proto}). The version of an entry is
 * {@code incarnation:8 refutation:4 rank:1}, big-endian, so that the order of the bytes is the order in which entries
 * replace each other. Stateless; any thread.
 */
public final class RosterCodec {

    /**
     * The largest value of an entry, in bytes: address, accuser, and metadata of many short pairs, whose encoding is
     * longer than they are.
     */
    static final int MAX_VALUE = 20 << 10;

    static final int VERSION = 8 + 4 + 1;

    private RosterCodec() {}

    /** The key of a member's entry. */
    static ByteString key(NodeId node) {
        return ByteString.copyFromUtf8(node.value());
    }

    static ReplicaEntry encode(MemberEntry member) {
        ByteBuffer version = ByteBuffer.allocate(VERSION)
                .putLong(member.incarnation())
                .putInt((int) member.refutation())
                .put((byte) member.status().rank())
                .flip();
        RosterProto.MemberValue.Builder value = RosterProto.MemberValue.newBuilder()
                .setAddress(SessionProto.Address.newBuilder()
                        .setHost(member.address().host())
                        .setPort(member.address().port()))
                .setSince(member.since())
                .setReason(reason(member.reason()))
                .setPortClosed(member.portClosed())
                .setScopeHash(member.scopeHash());
        // Sorted, because equal members must have equal bytes.
        value.addAllMetadata(SessionCodec.toPairs(new TreeMap<>(member.metadata())));
        NodeId accuser = member.accuser();
        if (accuser != null) {
            value.setAccuser(accuser.value());
        }
        String software = member.version();
        if (software != null) {
            value.setVersion(software);
        }
        return new ReplicaEntry(
                key(member.node()), ByteString.copyFrom(version), value.build().toByteString());
    }

    /** The incarnation in an entry's version. */
    static long incarnation(ReplicaEntry entry) {
        return ReplicaPolicy.timestamp(entry.version(), 0);
    }

    /** The status in an entry's version. */
    static MemberStatus status(ReplicaEntry entry) {
        ByteString version = entry.version();
        if (version.size() != VERSION) {
            throw new MalformedInputException("a member's version has " + VERSION + " bytes, found " + version.size());
        }
        int rank = version.byteAt(VERSION - 1);
        return MemberStatus.ofRank(rank)
                .orElseThrow(() -> new MalformedInputException("no status has the rank " + rank));
    }

    /**
     * Decodes the entry of a member.
     *
     * @throws MalformedInputException if the entry is not a member, or a bound is exceeded
     */
    static MemberEntry decode(ReplicaEntry entry) {
        MemberStatus status = status(entry);
        RosterProto.MemberValue value = value(entry);
        ByteBuffer version = entry.version().asReadOnlyByteBuffer();
        long incarnation = version.getLong();
        long refutation = Integer.toUnsignedLong(version.getInt());
        NodeId node = NodeId.of(entry.key().toString(StandardCharsets.UTF_8));
        boolean accused = status == MemberStatus.SUSPECT || status == MemberStatus.DEAD;
        NodeId accuser = accused ? NodeId.of(value.getAccuser()) : null;
        if (incarnation < 0 || value.getSince() < 0) {
            throw new MalformedInputException("a stamp of " + node + " is negative");
        }
        if (node.equals(accuser)) {
            throw new MalformedInputException(node + " accuses itself");
        }
        return new MemberEntry(
                node,
                incarnation,
                refutation,
                status,
                new PeerAddress(value.getAddress().getHost(), value.getAddress().getPort()),
                metadata(SessionCodec.toMap(value.getMetadataList())),
                value.getSince(),
                accuser,
                accused ? reason(value.getReason()) : null,
                value.getVersion().isEmpty() ? null : value.getVersion(),
                accused && value.getPortClosed(),
                value.getScopeHash());
    }

    /** Since when the member has had its status. Cheaper than {@link #decode(ReplicaEntry)}. */
    static long since(ReplicaEntry entry) {
        return value(entry).getSince();
    }

    private static RosterProto.MemberValue value(ReplicaEntry entry) {
        ByteString bytes = entry.value();
        if (bytes == null) {
            throw new MalformedInputException("the entry of a member must not be a tombstone");
        }
        if (bytes.size() > MAX_VALUE) {
            throw new MalformedInputException("at most " + MAX_VALUE + " bytes of a member, found " + bytes.size());
        }
        return Protobufs.parse("a member", () -> RosterProto.MemberValue.parseFrom(bytes));
    }

    private static Map<String, String> metadata(Map<String, String> metadata) {
        Bounds.atMost("bytes of metadata", Bounds.bytes(metadata), Limits.MAX_METADATA);
        return metadata;
    }

    private static RosterProto.MemberValue.Reason reason(@Nullable SuspicionReason reason) {
        if (reason == null) {
            return RosterProto.MemberValue.Reason.NONE;
        }
        return switch (reason) {
            case LINK_LOST -> RosterProto.MemberValue.Reason.LINK_LOST;
            case PROBE_FAILED -> RosterProto.MemberValue.Reason.PROBE_FAILED;
        };
    }

    /** An unknown reason, of a newer version, still suspects the member. */
    private static SuspicionReason reason(RosterProto.MemberValue.Reason reason) {
        return switch (reason) {
            case PROBE_FAILED -> SuspicionReason.PROBE_FAILED;
            case LINK_LOST, NONE, UNRECOGNIZED -> SuspicionReason.LINK_LOST;
        };
    }

    /** Encodes a broadcast. */
    public static ByteBuffer encode(RosterBroadcast broadcast) {
        RosterProto.RosterBroadcast.Builder to = RosterProto.RosterBroadcast.newBuilder();
        if (broadcast instanceof RosterBroadcast.Delta delta) {
            to.setDelta(ByteString.copyFrom(ReplicaCodec.encodeEntries(delta.entries())));
        } else if (broadcast instanceof RosterBroadcast.Vouch vouch) {
            to.setVouch(RosterProto.Vouch.newBuilder()
                    .setNode(vouch.node().value())
                    .setIncarnation(vouch.incarnation())
                    .setRefutation((int) vouch.refutation())
                    .setAccuser(vouch.accuser().value()));
        } else {
            throw new UnhandledCaseException(broadcast);
        }
        return to.build().toByteString().asReadOnlyByteBuffer();
    }

    /**
     * Decodes a broadcast; position and limit of the buffer stay as they are.
     *
     * @return empty for a kind this version does not know
     * @throws MalformedInputException if the bytes are not a broadcast or a bound is exceeded
     */
    public static Optional<RosterBroadcast> decode(ByteBuffer payload) {
        RosterProto.RosterBroadcast from = Protobufs.parse(
                "a broadcast of the roster", () -> RosterProto.RosterBroadcast.parseFrom(payload.duplicate()));
        return switch (from.getBodyCase()) {
            case DELTA ->
                Optional.of(new RosterBroadcast.Delta(
                        ReplicaCodec.decodeEntries(from.getDelta().asReadOnlyByteBuffer())));
            case VOUCH -> Optional.of(vouch(from.getVouch()));
            case BODY_NOT_SET -> Optional.empty();
        };
    }

    private static RosterBroadcast.Vouch vouch(RosterProto.Vouch from) {
        return new RosterBroadcast.Vouch(
                NodeId.of(from.getNode()),
                from.getIncarnation(),
                Integer.toUnsignedLong(from.getRefutation()),
                NodeId.of(from.getAccuser()));
    }
}
