package io.barrel.p2p.spring.boot.internal.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SendWindowTests {

    private final SendWindow window = new SendWindow();

    @Test
    void oversizedMessageTakesTheWholeWindow() {
        assertThat(window.acquire(2 * SendWindow.MAX_BYTES)).isEqualTo(SendWindow.MAX_BYTES);
    }

    /** If each of them waited, they would take hours. */
    @Test
    @Tag("long")
    @Timeout(60)
    void stalledInstanceDelaysOnlyTheFirstMessage() {
        int all = window.acquire(SendWindow.MAX_BYTES);

        assertThat(IntStream.range(0, 10_000).map(i -> window.acquire(1))).containsOnly(0);

        window.release(all, true);
        assertThat(window.acquire(1)).isOne();
    }
}
