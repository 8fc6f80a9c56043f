package io.barrel.p2p.internal.state.keyed;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Bounds;
import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.KeyedProto;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Acquire;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.BucketEntry;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Envelope;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Execute;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Grant;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.LockEntry;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Reply;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Report;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal;
import io.barrel.p2p.internal.state.keyed.KeyedMessage.Signal.Kind;
import io.barrel.p2p.lock.DistributedLocks;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes {@link Envelope}s. Stateless; any thread. */
final class KeyedCodec {

    /** A payload ends before the message that would take it beyond this size. */
    private static final int PAYLOAD_BYTES = 64 << 10;

    private static final List<Kind> KINDS = List.of(Kind.values());

    private KeyedCodec() {}

    /** Encodes an envelope as one payload or several, which must arrive in their order. */
    static List<ByteBuffer> encode(Envelope envelope) {
        KeyedProto.KeyedBatch.Builder batch = KeyedProto.KeyedBatch.newBuilder()
                .setRun(envelope.run())
                .setWallMillis(envelope.wallMillis())
                .setLeft(envelope.left())
                .setDroppedRun(envelope.droppedRun());
        envelope.peers().forEach(peer -> batch.addPeers(peer.value()));
        List<ByteBuffer> payloads = new ArrayList<>(1);
        int bytes = 0;
        for (KeyedMessage message : envelope.messages()) {
            KeyedProto.KeyedMessage encoded = encode(message);
            if (bytes > 0 && bytes + encoded.getSerializedSize() > PAYLOAD_BYTES) {
                payloads.add(ByteBuffer.wrap(batch.build().toByteArray()));
                batch.clearMessages();
                bytes = 0;
            }
            batch.addMessages(encoded);
            bytes += encoded.getSerializedSize();
        }
        payloads.add(ByteBuffer.wrap(batch.build().toByteArray()));
        return payloads;
    }

    private static KeyedProto.KeyedMessage encode(KeyedMessage message) {
        KeyedProto.KeyedMessage.Builder to =
                KeyedProto.KeyedMessage.newBuilder().setSeat(message.seat()).setTerm(message.term());
        if (message instanceof Signal signal) {
            to.setId(signal.value()).setSignal(KINDS.indexOf(signal.kind()));
        } else if (message instanceof Acquire acquire) {
            to.setAcquire(encode(acquire.lock()));
        } else if (message instanceof Grant grant) {
            to.setId(grant.id()).setGrant(grant.token());
        } else if (message instanceof Report report) {
            KeyedProto.KeyedReport.Builder body =
                    KeyedProto.KeyedReport.newBuilder().setFloor(report.floor()).setMore(report.more());
            report.locks().forEach(lock -> body.addLocks(encode(lock)));
            report.buckets()
                    .forEach(bucket -> body.addBuckets(KeyedProto.KeyedBucket.newBuilder()
                            .setKey(bucket.key())
                            .setState(bucket.state())
                            .setFullInMillis(bucket.fullInMillis())
                            .setExpiresInMillis(bucket.expiresInMillis())));
            to.setReport(body);
        } else if (message instanceof Execute execute) {
            to.setId(execute.id())
                    .setExecute(KeyedProto.KeyedCommand.newBuilder()
                            .setKey(execute.key())
                            .setCommand(execute.command()));
        } else if (message instanceof Reply reply && reply.failure() != null) {
            to.setId(reply.id()).setFailure(reply.failure());
        } else if (message instanceof Reply reply) {
            to.setId(reply.id()).setReply(reply.result());
        } else {
            throw new UnhandledCaseException(message);
        }
        return to.build();
    }

    private static KeyedProto.KeyedLock.Builder encode(LockEntry lock) {
        return KeyedProto.KeyedLock.newBuilder()
                .setId(lock.id())
                .setKey(lock.key())
                .setToken(lock.token())
                .setAgeMillis(lock.ageMillis())
                .setTries(lock.tries());
    }

    /**
     * Decodes a payload, without the messages that this version does not know.
     *
     * @throws MalformedInputException if it is no envelope, or a bound is exceeded
     */
    static Envelope decode(ByteBuffer payload) {
        KeyedProto.KeyedBatch from =
                Protobufs.parse("messages about keys", () -> KeyedProto.KeyedBatch.parseFrom(payload));
        List<KeyedMessage> messages = new ArrayList<>(from.getMessagesCount());
        for (KeyedProto.KeyedMessage encoded : from.getMessagesList()) {
            KeyedMessage message = decode(encoded);
            if (message != null) {
                messages.add(message);
            }
        }
        List<NodeId> peers = from.getPeersList().stream().map(NodeId::of).toList();
        return new Envelope(
                from.getRun(), millis(from.getWallMillis()), from.getLeft(), from.getDroppedRun(), peers, messages);
    }

    private static @Nullable KeyedMessage decode(KeyedProto.KeyedMessage from) {
        int seat = (int) inRange("a seat", from.getSeat(), KeyedMachine.SEATS - 1);
        long term = token(from.getTerm());
        return switch (from.getBodyCase()) {
            case SIGNAL -> signal(from, seat, term);
            case ACQUIRE -> new Acquire(seat, term, decode(from.getAcquire()));
            case GRANT -> new Grant(seat, term, from.getId(), token(from.getGrant()));
            case REPORT ->
                new Report(
                        seat,
                        term,
                        token(from.getReport().getFloor()),
                        from.getReport().getLocksList().stream()
                                .map(KeyedCodec::decode)
                                .toList(),
                        from.getReport().getBucketsList().stream()
                                .map(KeyedCodec::decode)
                                .toList(),
                        from.getReport().getMore());
            case EXECUTE ->
                new Execute(
                        seat,
                        term,
                        from.getId(),
                        from.getExecute().getKey(),
                        from.getExecute().getCommand());
            case REPLY -> new Reply(seat, term, from.getId(), from.getReply(), null);
            case FAILURE -> new Reply(seat, term, from.getId(), ByteString.EMPTY, from.getFailure());
            case BODY_NOT_SET -> null;
        };
    }

    private static @Nullable Signal signal(KeyedProto.KeyedMessage from, int seat, long term) {
        if (Integer.toUnsignedLong(from.getSignal()) >= KINDS.size()) {
            return null;
        }
        Kind kind = KINDS.get(from.getSignal());
        return new Signal(
                kind, seat, term, kind == Kind.REFUSED || kind == Kind.OPENED ? token(from.getId()) : from.getId());
    }

    private static LockEntry decode(KeyedProto.KeyedLock from) {
        Bounds.atMost("characters of a key", from.getKey().length(), DistributedLocks.MAX_KEY);
        return new LockEntry(
                from.getId(), from.getKey(), token(from.getToken()), millis(from.getAgeMillis()), from.getTries());
    }

    private static BucketEntry decode(KeyedProto.KeyedBucket from) {
        return new BucketEntry(
                from.getKey(), from.getState(), millis(from.getFullInMillis()), millis(from.getExpiresInMillis()));
    }

    /** Leaves room for the tokens that follow. */
    private static long token(long value) {
        return inRange("a term or token", value, Long.MAX_VALUE / 2);
    }

    private static long millis(long value) {
        return inRange("a time", value, BucketFunction.NEVER);
    }

    private static long inRange(String what, long value, long max) {
        if (value < 0 || value > max) {
            throw new MalformedInputException(what + " is out of range");
        }
        return value;
    }
}
