package io.barrel.p2p.internal.io.quic;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.framing.BufferPool;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.PooledBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class FrameWriterTests {

    private static final int PROTOCOL = 5;

    private final BufferPool pool = new BufferPool();
    private final Queue<Runnable> afterRead = new ArrayDeque<>();
    private final List<String> events = new ArrayList<>();

    /** A stream that takes a write when the test says so. */
    private final class Stream extends ChannelOutboundHandlerAdapter {

        final FrameWriter writer = new FrameWriter(
                afterRead::add,
                UnpooledByteBufAllocator.DEFAULT,
                0,
                () -> events.add("taken"),
                () -> events.add("failed"));
        final Queue<ByteBuf> writes = new ArrayDeque<>();
        final Queue<ChannelPromise> promises = new ArrayDeque<>();

        Stream() {
            writer.attach(new EmbeddedChannel(this));
        }

        @Override
        public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
            writes.add((ByteBuf) message);
            promises.add(promise);
        }

        void send(Frame... frames) {
            assertThat(frames).allMatch(writer::write);
            while (!afterRead.isEmpty()) {
                afterRead.remove().run();
            }
        }

        /** Takes the next write, which must be these frames. */
        void take(ByteBuffer... frames) {
            ByteBuf write = writes.remove();
            for (ByteBuffer frame : frames) {
                assertThat(write.readInt()).isEqualTo(1 + frame.remaining());
                assertThat(write.readByte()).isEqualTo((byte) PROTOCOL);
                assertThat(write.readSlice(frame.remaining()).nioBuffer()).isEqualTo(frame);
            }
            assertThat(write.isReadable()).isFalse();
            write.release();
            promises.remove().trySuccess();
        }
    }

    private static Frame small(int number) {
        return new Frame(PROTOCOL, ByteBuffer.allocate(1).put(0, (byte) number));
    }

    private Frame pooled(int header, int content) {
        PooledBuffer buffer = requireNonNull(pool.acquire(content));
        return new Frame(
                PROTOCOL,
                ByteBuffer.allocate(header).put(0, (byte) 1),
                buffer.content(0, content).put(0, (byte) 2),
                buffer);
    }

    private static void release(Frame frame) {
        requireNonNull(frame.pooled()).release();
    }

    @Test
    void largeFrameIsWrittenFromItsBufferBetweenThoseThatAreGathered() {
        Stream stream = new Stream();
        Frame large = pooled(10, BufferPool.MIN_POOLED_BYTES);
        ByteBuffer expected = large.assemble();

        stream.send(small(1), small(2), large, small(3));
        release(large);
        stream.send(small(4));

        stream.take(small(1).assemble(), small(2).assemble());
        assertThat(pool.inUse()).as("held for the stream").isOne();
        stream.take(expected);
        assertThat(pool.inUse()).isZero();
        assertThat(events).isEmpty();
        stream.take(small(3).assemble());
        stream.take(small(4).assemble());
        assertThat(events).containsExactly("taken", "taken");
        assertThat(stream.writer.pendingBytes()).isZero();
    }

    @Test
    void smallContentAndContentWithALongHeaderAreCopied() {
        Stream stream = new Stream();
        Frame[] frames = {pooled(10, 100), pooled(1_024, BufferPool.MIN_POOLED_BYTES)};

        stream.send(frames);
        List.of(frames).forEach(FrameWriterTests::release);

        assertThat(pool.inUse()).isZero();
        stream.take(frames[0].assemble(), frames[1].assemble());
    }

    @Test
    void frameThatIsSentAgainDoesNotChangeWhatTheFormerLinkStillHas() {
        Stream previous = new Stream();
        Stream next = new Stream();
        Frame first = pooled(10, BufferPool.MIN_POOLED_BYTES);
        Frame again = new Frame(PROTOCOL, ByteBuffer.allocate(12), first.rest(), first.pooled());

        previous.send(first);
        next.send(again);

        previous.take(first.assemble());
        next.take(again.assemble());
    }

    @Test
    void buffersAreReleasedWhenTheStreamEnds() {
        Stream stream = new Stream();
        for (int i = 0; i < 2; i++) {
            Frame frame = pooled(10, BufferPool.MIN_POOLED_BYTES);
            stream.send(frame);
            release(frame);
        }

        stream.promises.remove().tryFailure(new IOException("reset"));
        stream.writer.close();

        assertThat(events).containsExactly("failed");
        assertThat(pool.inUse()).isZero();
    }
}
