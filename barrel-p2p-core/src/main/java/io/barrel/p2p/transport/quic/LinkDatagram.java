package io.barrel.p2p.transport.quic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * A message of a link in a DATAGRAM frame (RFC 9221), which is never retransmitted and waits for no stream. One of an
 * unknown kind only shows that the peer is alive.
 *
 * @param kind {@link #ALIVE}, {@link #QUESTION}, {@link #ANSWER} or {@link #NARROW}
 * @param number of a probe, echoed in its response
 * @param arrived bytes of frames that have arrived at the node that answers
 */
record LinkDatagram(int kind, long number, long arrived) {

    /** A keep-alive. */
    static final int ALIVE = 0;

    /** A probe, which is answered at once. */
    static final int QUESTION = 1;

    static final int ANSWER = 2;

    /** Large datagrams do not get through: the other end should send small ones, too. */
    static final int NARROW = 3;

    private static final int QUESTION_BYTES = 1 + Long.BYTES;

    /** Makes a packet with a probe larger than a pure acknowledgement, so that {@link AcceptedPeer} recognizes it. */
    private static final int PADDING = 46;

    private static final int ANSWER_BYTES = QUESTION_BYTES + Long.BYTES;

    ByteBuf encode(ByteBufAllocator buffers) {
        ByteBuf out = buffers.directBuffer(QUESTION_BYTES + PADDING).writeByte(kind);
        if (kind == QUESTION || kind == ANSWER) {
            out.writeLong(number);
        }
        if (kind == QUESTION) {
            out.writeZero(PADDING);
        }
        if (kind == ANSWER) {
            out.writeLong(arrived);
        }
        return out;
    }

    static LinkDatagram decode(ByteBuf in) {
        int kind = in.isReadable() ? in.getByte(in.readerIndex()) : ALIVE;
        int number = in.readerIndex() + 1;
        if (kind == QUESTION && in.readableBytes() >= QUESTION_BYTES) {
            return new LinkDatagram(QUESTION, in.getLong(number), 0);
        }
        if (kind == ANSWER && in.readableBytes() >= ANSWER_BYTES) {
            return new LinkDatagram(ANSWER, in.getLong(number), in.getLong(number + Long.BYTES));
        }
        return new LinkDatagram(kind == NARROW ? NARROW : ALIVE, 0, 0);
    }
}
