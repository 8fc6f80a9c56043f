package io.barrel.p2p.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.wire.BufferPool;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunWriterTests {

    private static final byte[] ONE = {1, 2, 3};
    private static final byte[] TWO = {4, 5};

    private final BufferPool pool = new BufferPool();

    private RunWriter begin(int more) {
        return new RunWriter(pool, ByteBuffer.wrap(ONE), ONE.length, more);
    }

    private static boolean writeSecond(RunWriter writer) {
        return writer.write(1, ONE.length, ByteBuffer.wrap(TWO), TWO.length);
    }

    private void exhaustPool() {
        while (pool.take(1) != null) {
            assertThat(pool.taken()).isLessThan(1_000);
        }
    }

    @Test
    void smallMessageThatComesAloneTakesNoPooledBuffer() {
        RunWriter writer = begin(0);

        assertThat(writeSecond(writer)).isFalse();
        assertThat(writer.close(1, ONE.length)).isEqualTo(ByteBuffer.wrap(ONE));
        assertThat(pool.taken()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runIsTheSameWithAndWithoutAPooledBuffer(boolean pooled) {
        if (!pooled) {
            exhaustPool();
        }
        RunWriter writer = begin(100);

        assertThat(writeSecond(writer)).isTrue();
        ByteBuffer run = writer.close(2, ONE.length + TWO.length);

        assertThat(run).isEqualTo(Runs.of(List.of(ONE, TWO)));
        assertThat(run.isDirect()).isEqualTo(pooled);
    }

    @Test
    void unusedRoomOnTheHeapIsNotKept() {
        exhaustPool();

        assertThat(begin(10_000).close(1, ONE.length).array()).isEqualTo(ONE);
    }

    @Test
    void runKeepsTheBoundsThatItsReceiverChecks() {
        RunWriter writer = begin(1);

        assertThat(writer.write(Run.MOST - 1, 0, ByteBuffer.wrap(TWO), TWO.length))
                .isTrue();
        assertThat(writer.write(Run.MOST, 0, ByteBuffer.wrap(TWO), TWO.length)).isFalse();
        assertThat(writer.write(1, Outgoing.FULL - 2 * Outgoing.OVERHEAD - 1, ByteBuffer.wrap(TWO), TWO.length))
                .isFalse();
    }

    @Test
    void threadThatComesTooLateDoesNotWriteIntoTheNextRun() {
        RunWriter late = begin(1);
        late.release();
        RunWriter next = begin(1);
        assertThat(writeSecond(next)).isTrue();

        assertThat(late.write(1, ONE.length, ByteBuffer.wrap(new byte[2]), 2)).isFalse();

        assertThat(next.close(2, ONE.length + TWO.length)).isEqualTo(Runs.of(List.of(ONE, TWO)));
    }
}
