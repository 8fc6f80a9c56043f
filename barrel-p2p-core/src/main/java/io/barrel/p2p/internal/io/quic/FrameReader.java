package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.base.framing.Limits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * Splits a stream into length-prefixed frames ({@code length:4 protocol:1 payload}); payloads are passed on without a
 * copy.
 */
final class FrameReader extends ByteToMessageDecoder {

    /** Bytes of a frame before its payload. */
    static final int HEADER = Integer.BYTES + 1;

    /**
     * Capacity is reserved for at most this multiple of what has arrived of a frame, because announcing a long one
     * costs the peer nothing. The buffer may have twice as much.
     */
    private static final int GROWTH_FACTOR = 3;

    private final Receiver receiver;
    private final BiPredicate<Integer, ByteBuffer> frames;

    /** Whether all that still arrives is ignored: it may begin in the middle of a frame. */
    private boolean done;

    /** Receives the frames of a stream. */
    interface Receiver {

        /** Bytes have arrived, whether they complete a frame or not. */
        default void arrived(int bytes) {}

        /** A frame; the payload is valid during this call only. Returns whether to go on. */
        boolean received(int protocol, ByteBuffer payload);

        /** The peer sent something that is not a frame; nothing follows. */
        void malformed(String detail);

        /** The stream ended or failed; nothing follows. */
        void broken(String detail);
    }

    FrameReader(Receiver receiver) {
        this(receiver, receiver::received);
    }

    /** A reader that calls {@code frames} in place of {@link Receiver#received}. */
    FrameReader(Receiver receiver, BiPredicate<Integer, ByteBuffer> frames) {
        this.receiver = receiver;
        this.frames = frames;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        if (message instanceof ByteBuf bytes) {
            receiver.arrived(bytes.readableBytes());
        }
        super.channelRead(ctx, message);
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        while (!done && in.readableBytes() >= Integer.BYTES) {
            int length = in.getInt(in.readerIndex());
            if (length < 1 || length > 1 + Limits.MAX_FRAME_PAYLOAD) {
                done = true;
                receiver.malformed("a frame of " + Integer.toUnsignedString(length) + " bytes");
                break;
            }
            int missing = Integer.BYTES + length - in.readableBytes();
            if (missing > 0) {
                ensureCapacity(in, missing);
                return;
            }
            int protocol = in.getUnsignedByte(in.readerIndex() + Integer.BYTES);
            int start = in.readerIndex() + HEADER;
            in.skipBytes(Integer.BYTES + length);
            done = !frames.test(protocol, in.nioBuffer(start, length - 1).asReadOnlyBuffer());
        }
        if (done) {
            in.skipBytes(in.readableBytes());
        }
    }

    /** Without this, the beginning of a large frame would be copied whenever a part of it arrives. */
    private static void ensureCapacity(ByteBuf in, int missing) {
        // A buffer that cannot grow is replaced when more arrives.
        in.ensureWritable(Math.min(missing, GROWTH_FACTOR * in.readableBytes()), false);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        receiver.broken("a stream of frames ended");
    }

    /** The peer reset the stream. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        LinkageGuard.check(cause);
        receiver.broken("a stream of frames failed: " + cause);
    }
}
