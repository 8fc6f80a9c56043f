package io.barrel.p2p.internal.protocol.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.BufferPool;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchWriterTests {

    private static final byte[] ONE = {1, 2, 3};
    private static final byte[] TWO = {4, 5};

    private final BufferPool pool = new BufferPool();

    private BatchWriter begin(int more) {
        return new BatchWriter(pool, ByteBuffer.wrap(ONE), ONE.length, more);
    }

    private static boolean writeSecond(BatchWriter writer) {
        return writer.write(1, ONE.length, ByteBuffer.wrap(TWO), TWO.length);
    }

    private void exhaustPool() {
        while (pool.acquire(1) != null) {
            assertThat(pool.inUse()).isLessThan(1_000);
        }
    }

    @Test
    void smallMessageThatComesAloneTakesNoPooledBuffer() {
        BatchWriter writer = begin(0);

        assertThat(writeSecond(writer)).isFalse();
        assertThat(writer.close(1, ONE.length)).isEqualTo(ByteBuffer.wrap(ONE));
        assertThat(pool.inUse()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void batchIsTheSameWithAndWithoutAPooledBuffer(boolean pooled) {
        if (!pooled) {
            exhaustPool();
        }
        BatchWriter writer = begin(100);

        assertThat(writeSecond(writer)).isTrue();
        ByteBuffer run = writer.close(2, ONE.length + TWO.length);

        assertThat(run).isEqualTo(TestBatches.of(List.of(ONE, TWO)));
        assertThat(run.isDirect()).isEqualTo(pooled);
    }

    @Test
    void unusedHeapCapacityIsNotKept() {
        exhaustPool();

        assertThat(begin(10_000).close(1, ONE.length).array()).isEqualTo(ONE);
    }

    @Test
    void batchKeepsTheBoundsThatItsReceiverChecks() {
        BatchWriter writer = begin(1);

        assertThat(writer.write(Batch.MAX_MESSAGES - 1, 0, ByteBuffer.wrap(TWO), TWO.length))
                .isTrue();
        assertThat(writer.write(Batch.MAX_MESSAGES, 0, ByteBuffer.wrap(TWO), TWO.length))
                .isFalse();
        assertThat(writer.write(
                        1,
                        SendWindow.MAX_BATCH_BYTES - 2 * SendWindow.OVERHEAD_BYTES - 1,
                        ByteBuffer.wrap(TWO),
                        TWO.length))
                .isFalse();
    }

    @Test
    void lateThreadDoesNotWriteIntoTheNextBatch() {
        BatchWriter late = begin(1);
        late.release();
        BatchWriter next = begin(1);
        assertThat(writeSecond(next)).isTrue();

        assertThat(late.write(1, ONE.length, ByteBuffer.wrap(new byte[2]), 2)).isFalse();

        assertThat(next.close(2, ONE.length + TWO.length)).isEqualTo(TestBatches.of(List.of(ONE, TWO)));
    }
}
