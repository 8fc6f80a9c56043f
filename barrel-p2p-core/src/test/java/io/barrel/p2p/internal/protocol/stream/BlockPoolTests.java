package io.barrel.p2p.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class BlockPoolTests {

    private final BlockPool blocks = new BlockPool();

    @Test
    void fullFramesReuseMemory() {
        ByteBuffer first = blocks.acquire(BlockPool.FULL_FRAME_BYTES);
        assertThat(blocks.acquire(BlockPool.FULL_FRAME_BYTES)).isNotSameAs(first);

        blocks.release(first.position(5).limit(7));

        assertThat(blocks.acquire(BlockPool.FULL_FRAME_BYTES)).isSameAs(first);
        assertThat(first.remaining()).isEqualTo(BlockPool.FULL_FRAME_BYTES);
        assertThat(blocks.acquire(BlockPool.FULL_FRAME_BYTES)).isNotSameAs(first);
    }

    @Test
    void otherSizesDoNot() {
        ByteBuffer small = blocks.acquire(10);
        blocks.release(small);
        assertThat(blocks.acquire(10)).isNotSameAs(small);
    }
}
