package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.error.UnhandledCaseException;
import io.barrel.p2p.internal.base.framing.Protobufs;
import io.barrel.p2p.internal.base.proto.LinkProto;
import io.barrel.p2p.internal.io.link.CloseReason;
import io.barrel.p2p.wire.MalformedInputException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** {@link LinkMessage}s as Protocol Buffers bytes ({@code link.proto}). */
final class LinkCodec {

    /**
     * Maximum encoded size in bytes: today's messages have at most 11; the rest is reserved for fields of later
     * versions.
     */
    static final int MAX_BYTES = 1 << 10;

    private LinkCodec() {}

    /** The bytes of a message. */
    static ByteBuffer encode(LinkMessage message) {
        LinkProto.LinkMessage.Builder to = LinkProto.LinkMessage.newBuilder();
        if (message instanceof LinkMessage.Goodbye goodbye) {
            to.setGoodbye(
                    LinkProto.Goodbye.newBuilder().setReason(goodbye.reason().code()));
        } else if (message instanceof LinkMessage.GoodbyeAck) {
            to.setGoodbyeAck(LinkProto.GoodbyeAck.getDefaultInstance());
        } else if (message instanceof LinkMessage.Confirm confirm) {
            to.setConfirm(LinkProto.Confirm.newBuilder().setNumber(confirm.number()));
        } else if (message instanceof LinkMessage.Confirmed confirmed) {
            to.setConfirmed(LinkProto.Confirmed.newBuilder().setNumber(confirmed.number()));
        } else if (message instanceof LinkMessage.Move) {
            to.setMove(LinkProto.Move.getDefaultInstance());
        } else {
            throw new UnhandledCaseException(message);
        }
        return ByteBuffer.wrap(to.build().toByteArray());
    }

    /**
     * The message of these bytes; their position and limit stay as they are. A reason this version does not know
     * becomes {@link CloseReason#NONE}.
     *
     * @return empty for a message kind this version does not know, to be counted and ignored: newer peers may send it
     * @throws MalformedInputException if the bytes are not a message or too many
     */
    static Optional<LinkMessage> decode(ByteBuffer payload) {
        if (payload.remaining() > MAX_BYTES) {
            throw new MalformedInputException(
                    "a link message has at most " + MAX_BYTES + " bytes, this one " + payload.remaining());
        }
        LinkProto.LinkMessage from =
                Protobufs.parse("a link message", () -> LinkProto.LinkMessage.parseFrom(payload.duplicate()));
        return switch (from.getBodyCase()) {
            case GOODBYE ->
                Optional.of(new LinkMessage.Goodbye(
                        CloseReason.ofCode(from.getGoodbye().getReason())));
            case GOODBYE_ACK -> Optional.of(new LinkMessage.GoodbyeAck());
            case CONFIRM ->
                Optional.of(new LinkMessage.Confirm(from.getConfirm().getNumber()));
            case CONFIRMED ->
                Optional.of(new LinkMessage.Confirmed(from.getConfirmed().getNumber()));
            case MOVE -> Optional.of(new LinkMessage.Move());
            case BODY_NOT_SET -> Optional.empty();
        };
    }
}
