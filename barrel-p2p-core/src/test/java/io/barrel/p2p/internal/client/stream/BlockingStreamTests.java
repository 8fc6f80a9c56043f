package io.barrel.p2p.internal.client.stream;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** What happens to a stream whose application is interrupted. */
class BlockingStreamTests {

    private final ManualStreamChannel channel = new ManualStreamChannel();

    private static void assertInterrupted(ThrowingCallable blocking) {
        Thread.currentThread().interrupt();
        assertThatExceptionOfType(InterruptedIOException.class).isThrownBy(blocking);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void interruptedReaderMissesNothing() throws IOException {
        InputStream in = new PeerInputStream(channel);
        assertInterrupted(in::read);

        channel.reads.get(0).complete(List.of(ByteBuffer.wrap(new byte[] {7, 8})));

        assertThat(in.readNBytes(2)).containsExactly(7, 8);
        assertThat(channel.reads).hasSize(1);
    }

    @Test
    void bytesOfAnInterruptedReadAreAvailable() throws IOException {
        InputStream in = new PeerInputStream(channel);
        assertInterrupted(in::read);
        assertThat(in.available()).isZero();

        channel.reads.get(0).complete(List.of(ByteBuffer.wrap(new byte[] {7, 8})));
        channel.unread = 3;

        assertThat(in.available()).isEqualTo(5);
    }

    @Test
    void readThatFailsHalfwayReturnsItsBytesFirst() throws IOException {
        InputStream in = new PeerInputStream(channel);
        assertInterrupted(in::read);
        channel.reads.get(0).complete(List.of(ByteBuffer.wrap(new byte[] {7, 8})));
        channel.unread = 3;

        Thread.currentThread().interrupt();
        int read = in.read(new byte[5]);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(read).isEqualTo(2);
        channel.reads.get(1).completeExceptionally(new IOException("reset"));
        assertThatIOException().isThrownBy(in::read).withMessage("reset");
    }

    @Test
    void readerReleasesEachBufferOnceItIsRead() throws IOException {
        InputStream in = new PeerInputStream(channel);
        ByteBuffer first = ByteBuffer.wrap(new byte[] {1, 2});
        ByteBuffer second = ByteBuffer.wrap(new byte[] {3, 4});
        assertInterrupted(in::read);
        channel.reads.get(0).complete(List.of(first, second));

        assertThat(in.readNBytes(3)).containsExactly(1, 2, 3);
        assertThat(channel.returned).hasSize(1).first().isSameAs(first);
        assertThat(in.read()).isEqualTo(4);
        assertInterrupted(in::read);
        assertThat(channel.returned).hasSize(2).last().isSameAs(second);
    }

    private static CompletableFuture<Integer> readElsewhere(InputStream in) {
        CompletableFuture<Integer> read = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            try {
                read.complete(in.read());
            } catch (IOException e) {
                read.completeExceptionally(e);
            }
        });
        thread.start();
        await().until(() -> thread.getState() == Thread.State.WAITING);
        return read;
    }

    /** Each buffer is given back once: another stream may have it then. */
    @Test
    void secondThreadReadsWhatFollows() {
        InputStream in = new PeerInputStream(channel);
        CompletableFuture<Integer> first = readElsewhere(in);
        CompletableFuture<Integer> second = readElsewhere(in);

        channel.reads.get(0).complete(List.of(ByteBuffer.wrap(new byte[] {1})));
        assertThat(first).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(1);
        await().until(() -> channel.reads.size() == 2);
        channel.reads.get(1).complete(List.of(ByteBuffer.wrap(new byte[] {2})));

        assertThat(second).succeedsWithin(AWAIT_TIMEOUT).isEqualTo(2);
        assertThat(channel.returned).hasSize(1);
    }

    @Test
    void interruptedWriterDoesNotEndTheStreamAsIfItWereWhole() throws IOException {
        OutputStream out = new PeerOutputStream(channel);
        out.write(new byte[256 << 10]);
        assertInterrupted(() -> out.write(1));

        out.close();

        assertThat(channel.ends).containsExactly("reset 1");
    }

    @Test
    void streamIsNotWholeAfterAPartOfAWriteWasSent() throws IOException {
        OutputStream out = new PeerOutputStream(channel);
        assertInterrupted(() -> out.write(new byte[300 << 10]));
        channel.takeAll();
        out.write(1);

        out.close();

        assertThat(channel.ends).containsExactly("reset 1");
    }

    @Test
    void writerBlocksWhenMuchIsInFlight() throws IOException {
        OutputStream out = new PeerOutputStream(channel);
        for (int i = 0; i < 256; i++) {
            out.write(i);
        }
        assertThat(channel.writes).hasSize(256);
        assertInterrupted(() -> out.write(1));

        channel.writes.forEach(write -> write.complete(null));
        out.write(1);

        assertThat(channel.writes).hasSize(257);
    }
}
