package io.barrel.p2p.internal.protocol.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.BufferPool;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.List;

/** Runs for tests. */
public final class TestBatches {

    private TestBatches() {}

    /** Puts the contents of messages together, whether or not they keep the bounds. */
    public static ByteBuffer of(List<byte[]> contents) {
        ByteBuffer run = ByteBuffer.allocate(contents.stream()
                .mapToInt(content -> Short.BYTES + content.length)
                .sum());
        contents.forEach(content -> run.putShort((short) content.length).put(content));
        return run.flip();
    }

    /** A call with at least two messages, in a buffer of the pool if that has one. */
    static OutboundCall call(BufferPool pool, NodeId to, String address, List<byte[]> contents, long timeoutMillis) {
        int bytes = contents.get(0).length;
        BatchWriter writer = new BatchWriter(pool, ByteBuffer.wrap(contents.get(0)), bytes, SendWindow.MAX_BATCH_BYTES);
        for (int i = 1; i < contents.size(); i++) {
            byte[] content = contents.get(i);
            assertThat(writer.write(i, bytes, ByteBuffer.wrap(content), content.length))
                    .isTrue();
            bytes += content.length;
        }
        return new OutboundCall(
                to, address, writer.close(contents.size(), bytes), writer.pooled(), contents.size(), timeoutMillis);
    }
}
