package io.barrel.p2p.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class BufferBudgetTests {

    @Test
    void fastStreamsLeaveCapacityForNewOnes() {
        BufferBudget budget = new BufferBudget(new MemoryBudget(64 << 20, "full"));
        int grown = 0;
        while (budget.tryGrow(1 << 20)) {
            grown++;
        }
        assertThat(grown).isEqualTo(24);
        assertThat(budget.tryReserve(8 << 20)).isTrue();
        assertThat(budget.tryReserve(1)).as("half is left to messages").isFalse();
    }
}
