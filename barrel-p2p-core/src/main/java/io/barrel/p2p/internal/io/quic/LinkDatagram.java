package io.barrel.p2p.internal.io.quic;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * A message of a link in a DATAGRAM frame (RFC 9221), which is never retransmitted and waits for no stream. One of an
 * unknown kind only shows that the peer is alive.
 *
 * @param kind {@link #KEEP_ALIVE}, {@link #PROBE}, {@link #PROBE_RESPONSE} or {@link #SHRINK}
 * @param number of a probe, echoed in its response
 * @param deliveredBytes bytes of frames that have arrived at the node that answers
 */
record LinkDatagram(int kind, long number, long deliveredBytes) {

    /** A keep-alive. */
    static final int KEEP_ALIVE = 0;

    /** A probe, which is answered at once. */
    static final int PROBE = 1;

    static final int PROBE_RESPONSE = 2;

    /** Large datagrams do not get through: the other end should send small ones, too. */
    static final int SHRINK = 3;

    private static final int PROBE_BYTES = 1 + Long.BYTES;

    /** Makes a probe's packet larger than a pure acknowledgement, so that {@link InboundPeerAddress} recognizes it. */
    private static final int PADDING = 46;

    private static final int RESPONSE_BYTES = PROBE_BYTES + Long.BYTES;

    ByteBuf encode(ByteBufAllocator buffers) {
        ByteBuf out = buffers.directBuffer(PROBE_BYTES + PADDING).writeByte(kind);
        if (kind == PROBE || kind == PROBE_RESPONSE) {
            out.writeLong(number);
        }
        if (kind == PROBE) {
            out.writeZero(PADDING);
        }
        if (kind == PROBE_RESPONSE) {
            out.writeLong(deliveredBytes);
        }
        return out;
    }

    static LinkDatagram decode(ByteBuf in) {
        int kind = in.isReadable() ? in.getByte(in.readerIndex()) : KEEP_ALIVE;
        int number = in.readerIndex() + 1;
        if (kind == PROBE && in.readableBytes() >= PROBE_BYTES) {
            return new LinkDatagram(PROBE, in.getLong(number), 0);
        }
        if (kind == PROBE_RESPONSE && in.readableBytes() >= RESPONSE_BYTES) {
            return new LinkDatagram(PROBE_RESPONSE, in.getLong(number), in.getLong(number + Long.BYTES));
        }
        return new LinkDatagram(kind == SHRINK ? SHRINK : KEEP_ALIVE, 0, 0);
    }
}
