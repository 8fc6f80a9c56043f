package io.barrel.p2p;

import io.barrel.p2p.internal.base.proto.SessionProto;
import io.barrel.p2p.internal.protocol.handshake.AuthenticatedPeer;
import io.barrel.p2p.internal.protocol.handshake.Authenticator;
import io.barrel.p2p.internal.protocol.handshake.Handshake;
import io.barrel.p2p.internal.protocol.handshake.HandshakeOutput;
import io.barrel.p2p.internal.protocol.handshake.HandshakeParameters;
import io.barrel.p2p.internal.protocol.handshake.HandshakeReport;
import io.barrel.p2p.internal.protocol.handshake.PinChange;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.shaded.protobuf.InvalidProtocolBufferException;
import io.barrel.p2p.internal.shaded.protobuf.UnknownFieldSet;
import io.barrel.p2p.wire.AuthFailure;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An authenticator of a later version: its SESSION has other protocol versions, an unknown capability and unknown
 * fields.
 */
record NewerVersionAuthenticator(Authenticator node, int protocolMin, int protocolMax) implements Authenticator {

    private static final byte SESSION = 0x09;

    /** What comes behind every message that a later version sends: a field that this one does not know. */
    static final UnknownFieldSet FIELD_OF_LATER = UnknownFieldSet.newBuilder()
            .addField(
                    1_000,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFromUtf8("later"))
                            .build())
            .build();

    @Override
    public Handshake create(HandshakeParameters connection, Consumer<HandshakeOutput> outputs) {
        return node.create(connection, output -> outputs.accept(later(output)));
    }

    private HandshakeOutput later(HandshakeOutput output) {
        return output instanceof HandshakeOutput.Send send ? new HandshakeOutput.Send(later(send.bytes())) : output;
    }

    /** The same messages, each two bytes of length and a body that begins with its type. */
    private ByteBuffer later(ByteBuffer messages) {
        ByteBuffer out = ByteBuffer.allocate(messages.remaining() + 256);
        while (messages.hasRemaining()) {
            byte[] body = new byte[Short.toUnsignedInt(messages.getShort())];
            messages.get(body);
            byte[] sent = body[0] == SESSION ? later(body) : body;
            out.putShort((short) sent.length).put(sent);
        }
        return out.flip();
    }

    private byte[] later(byte[] session) {
        try {
            byte[] sent =
                    SessionProto.Session.parseFrom(ByteString.copyFrom(session, 1, session.length - 1)).toBuilder()
                            .setProtocolMin(protocolMin)
                            .setProtocolMax(protocolMax)
                            .addCapabilities("ability-of-later")
                            .mergeUnknownFields(FIELD_OF_LATER)
                            .build()
                            .toByteArray();
            return ByteBuffer.allocate(sent.length + 1).put(SESSION).put(sent).array();
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("SESSION has another form than this test knows", e);
        }
    }

    @Override
    public void admit(AuthenticatedPeer peer, boolean incoming, Consumer<@Nullable AuthFailure> callback) {
        node.admit(peer, incoming, callback);
    }

    @Override
    public void storePin(PinChange change, Consumer<@Nullable AuthFailure> callback) {
        node.storePin(change, callback);
    }

    @Override
    public void onHandshakeCompleted(HandshakeReport report) {
        node.onHandshakeCompleted(report);
    }
}
