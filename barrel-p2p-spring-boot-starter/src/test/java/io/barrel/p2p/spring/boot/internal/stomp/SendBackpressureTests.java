package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SendBackpressureTests {

    private final SendBackpressure backpressure = new SendBackpressure();

    @Test
    void oversizedMessageTakesTheWholeWindow() {
        assertThat(backpressure.acquire(2 * SendBackpressure.MAX_BYTES)).isEqualTo(SendBackpressure.MAX_BYTES);
    }

    /** If each of them waited, they would take hours. */
    @Test
    @Tag("long")
    @Timeout(60)
    void stalledInstanceDelaysOnlyTheFirstMessage() {
        int all = backpressure.acquire(SendBackpressure.MAX_BYTES);

        assertThat(IntStream.range(0, 10_000).map(i -> backpressure.acquire(1))).containsOnly(0);

        backpressure.release(all, true);
        assertThat(backpressure.acquire(1)).isOne();
    }
}
