package io.barrel.p2p.internal.client.map;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.internal.client.map.MapKeys.SerializedKey;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.internal.state.map.MapsView;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadCacheTests {

    private static final int BUDGET = 1 << 20;
    private static final String VALUE = "x".repeat(1_000);

    private final MemoryBudget budget = new MemoryBudget(BUDGET, "full");
    private final ReadCache cache = new ReadCache(new MapsView(), budget);

    private void read(int from, int until) {
        ByteString bytes = ByteString.copyFromUtf8(VALUE);
        IntStream.range(from, until)
                .filter(key -> cache.get(this, key) == null)
                .forEach(key -> cache.put(this, key, new SerializedKey(ByteString.EMPTY, null), bytes, VALUE, 0));
    }

    private long cached(int from, int until) {
        return IntStream.range(from, until)
                .filter(key -> cache.get(this, key) != null)
                .count();
    }

    @Test
    void takesAQuarterOfTheBudgetAtMost() {
        read(0, 500);

        assertThat(cached(0, 500) * VALUE.length()).isBetween(BUDGET / 20L, BUDGET / 4L);
    }

    @Test
    void yieldsToEntries() {
        read(0, 500);
        budget.forceReserve(BUDGET / 2);
        cache.yieldToEntries();
        assertThat(cached(0, 500)).isPositive();

        budget.forceReserve(BUDGET / 3);
        cache.yieldToEntries();

        assertThat(cached(0, 500)).isZero();
    }

    @Test
    void fullCacheMovesOnToTheKeysThatAreInUse() {
        read(0, 500);

        IntStream.range(0, 200).forEach(round -> read(500, 510));

        assertThat(cached(500, 510)).isEqualTo(10);
    }
}
