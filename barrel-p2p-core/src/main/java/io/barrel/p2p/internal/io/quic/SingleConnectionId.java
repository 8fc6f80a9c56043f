package io.barrel.p2p.internal.io.quic;

import io.netty.incubator.codec.quic.QuicConnectionIdGenerator;
import io.netty.incubator.codec.quic.QuicResetTokenGenerator;
import java.nio.ByteBuffer;

/**
 * Gives an accepted connection one random id and no spare ones, which keeps a codec without the fix of CVE-2026-11941
 * from the faulty code: that runs when the peer has retired an id, and quiche refuses to retire the last one. No node
 * uses a spare id, and dialled connections have none anyway.
 *
 * <p>The codec cannot turn this off. It asks for a spare id per packet and gets the current one, which quiche refuses.
 */
final class SingleConnectionId implements QuicConnectionIdGenerator, QuicResetTokenGenerator {

    /** RFC 9000, section 10.3. */
    private static final int RESET_TOKEN_BYTES = 16;

    private static final QuicConnectionIdGenerator RANDOM = QuicConnectionIdGenerator.randomGenerator();

    @Override
    public ByteBuffer newId(int length) {
        return RANDOM.newId(length);
    }

    /** The id of a new connection. */
    @Override
    public ByteBuffer newId(ByteBuffer source, ByteBuffer destination, int length) {
        return RANDOM.newId(length);
    }

    /** A spare id of the connection whose id is {@code currentId}. */
    @Override
    public ByteBuffer newId(ByteBuffer currentId, int length) {
        return currentId;
    }

    /** Never sent, as its id is refused. The default would cost an HMAC for each packet. */
    @Override
    public ByteBuffer newResetToken(ByteBuffer id) {
        return ByteBuffer.allocate(RESET_TOKEN_BYTES);
    }

    @Override
    public int maxConnectionIdLength() {
        return RANDOM.maxConnectionIdLength();
    }

    @Override
    public boolean isIdempotent() {
        return false;
    }
}
