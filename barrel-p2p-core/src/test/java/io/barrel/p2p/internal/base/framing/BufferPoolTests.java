package io.barrel.p2p.internal.base.framing;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BufferPoolTests {

    private static final int LARGEST = 256 << 10;

    private int allocations;
    private int allowed = Integer.MAX_VALUE;
    private final BufferPool pool = new BufferPool(bytes -> {
        if (++allocations > allowed) {
            throw new OutOfMemoryError("Cannot reserve direct buffer memory");
        }
        return ByteBuffer.allocate(bytes);
    });

    private PooledBuffer take(int bytes) {
        return requireNonNull(pool.acquire(bytes));
    }

    @ParameterizedTest
    @CsvSource({"1, 32768", "32768, 32768", "32769, 65536", "262144, 262144"})
    void smallestBufferThatFitsIsTaken(int bytes, int capacity) {
        assertThat(take(bytes).contentArea().remaining()).isEqualTo(capacity);
    }

    @Test
    void poolIsBounded() {
        List<PooledBuffer> all = Stream.generate(() -> take(LARGEST))
                .limit(BufferPool.BYTES_PER_SIZE_CLASS / LARGEST)
                .toList();

        assertThat(pool.acquire(LARGEST)).isNull();
        assertThat(pool.acquire(LARGEST + 1)).isNull();
        assertThat(pool.acquire(1)).as("another size").isNotNull();
        all.get(0).release();
        assertThat(pool.acquire(LARGEST)).isNotNull();
        assertThat(allocations).isEqualTo(all.size() + 1);
    }

    @Test
    void memoryIsReusedOnlyWhenAllHoldersHaveReleasedIt() {
        PooledBuffer first = take(1);
        assertThat(first.retain()).isTrue();
        first.release();
        assertThat(pool.inUse()).isOne();

        first.release();
        take(1);

        assertThat(allocations).isOne();
        assertThat(first.retain()).as("a former holder").isFalse();
        assertThatIllegalStateException().isThrownBy(first::release);
        assertThat(pool.inUse()).isOne();
    }

    @Test
    void poolKeepsToTheBuffersItHasOnceDirectMemoryWasShort() {
        allowed = 1;
        PooledBuffer only = take(1);

        assertThat(pool.acquire(1)).isNull();
        assertThat(pool.acquire(1)).isNull();
        only.release();
        assertThat(pool.acquire(1)).isNotNull();
        assertThat(allocations).isEqualTo(2);
    }

    @Test
    void oneStreamAtATimeGetsTheHeadroom() {
        PooledBuffer buffer = take(1);
        buffer.content(2, 4).putInt(7);

        assertThat(buffer.beginSending(PooledBuffer.HEADROOM + 1)).isNull();
        ByteBuffer whole = requireNonNull(buffer.beginSending(3));
        assertThat(whole.remaining()).isEqualTo(7);
        assertThat(whole.getInt(3)).isEqualTo(7);
        assertThat(buffer.beginSending(3)).isNull();
        buffer.endSending();
        assertThat(buffer.beginSending(3)).isNotNull();
    }
}
