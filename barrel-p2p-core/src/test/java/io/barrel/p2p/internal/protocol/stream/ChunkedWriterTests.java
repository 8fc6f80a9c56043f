package io.barrel.p2p.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.client.stream.ManualStreamChannel;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored") // the tests inspect what is sent
class ChunkedWriterTests {

    private static final int LONG = 600_000;

    private final byte[] bytes = new byte[LONG + 100];
    private final ManualStreamChannel channel = new ManualStreamChannel();
    private final ChunkedWriter writes = new ChunkedWriter(channel);

    @BeforeEach
    void fill() {
        new Random(1).nextBytes(bytes);
    }

    @Test
    void longWriteIsSentInChunks() {
        CompletableFuture<Void> written = writes.write(ByteBuffer.wrap(bytes));
        assertThat(channel.content.size()).isLessThan(LONG / 2);
        channel.writes.get(0).complete(null);
        assertThat(written).isNotDone();

        channel.takeAll();

        assertThat(written).isCompleted();
        assertThat(channel.content.toByteArray()).isEqualTo(bytes);
    }

    @Test
    void cancelledWriteIsSentWhole() {
        writes.write(ByteBuffer.wrap(bytes)).cancel(true);

        channel.takeAll();

        assertThat(channel.content.size()).isEqualTo(bytes.length);
    }

    @Test
    void nothingOvertakesTheRestOfALongWrite() {
        CompletableFuture<Void> first = writes.write(ByteBuffer.wrap(bytes, 0, LONG));
        writes.write(ByteBuffer.wrap(bytes, LONG, 100));
        writes.finish();

        channel.takeAll();

        assertThat(first).isCompleted();
        assertThat(channel.content.toByteArray()).isEqualTo(bytes);
        assertThat(channel.ends).containsExactly("finish after " + bytes.length);
    }
}
