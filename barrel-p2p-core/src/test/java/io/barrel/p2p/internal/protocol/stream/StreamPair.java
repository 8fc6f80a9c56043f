package io.barrel.p2p.internal.protocol.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.memory.MemoryBudget;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** Both ends of a stream with the applications that use them, and links that may be lost. */
final class StreamPair {

    /** In microseconds, as {@link #now}. */
    static final long IDLE = 60_000_000;

    static final long INCARNATION = 3_600_000_000L;
    static final int BUDGET = 64 << 20;

    final BufferBudget budget = new BufferBudget(new MemoryBudget(2 * BUDGET, "full"));
    final End opener = new End(true);
    final End acceptor = new End(false);
    long now;

    StreamPair() {
        opener.state.onAccepted(StreamState.INITIAL_WINDOW);
    }

    /** The byte at that place of every stream. */
    private static byte value(long at) {
        return (byte) (31 * at + (at >>> 8));
    }

    private static ByteBuffer values(long from, int length) {
        ByteBuffer values = ByteBuffer.allocate(length);
        for (int i = 0; i < length; i++) {
            values.put(i, value(from + i));
        }
        return values;
    }

    /** Everything that is sent arrives. */
    void deliver() {
        boolean moved = true;
        while (moved) {
            opener.send(Integer.MAX_VALUE);
            acceptor.send(Integer.MAX_VALUE);
            moved = opener.passTo(acceptor, Integer.MAX_VALUE);
            moved |= acceptor.passTo(opener, Integer.MAX_VALUE);
        }
    }

    /** A part of what was sent arrives, and the rest never does. */
    void relink(RandomGenerator random) {
        opener.passTo(acceptor, random.nextInt(8));
        acceptor.passTo(opener, random.nextInt(8));
        relink();
    }

    /** Nothing more of what was sent arrives. */
    void relink() {
        opener.lose();
        acceptor.lose();
    }

    /** One end of the stream. */
    final class End {

        final StreamState state;
        private final Deque<ByteBuffer> data = new ArrayDeque<>();
        private final Deque<ByteBuffer> notices = new ArrayDeque<>();
        long written;
        long read;
        boolean ended;

        private End(boolean opens) {
            StreamParameters parameters = new StreamParameters(
                    new StreamKey(NodeId.of("peer@test"), 7, opens),
                    "test",
                    StreamState.INITIAL_WINDOW,
                    IDLE / 1_000,
                    INCARNATION / 1_000);
            state = Objects.requireNonNull(StreamState.begin(parameters, budget, now));
        }

        void write(int length) {
            state.write(state.chunks(values(written, length)), now);
            written += length;
        }

        /** Reads what there is, and checks it. */
        void read() {
            if (!state.isReadable()) {
                return;
            }
            List<ByteBuffer> next = state.read(now);
            ended |= next.isEmpty();
            for (ByteBuffer block : next) {
                assertThat(block).isEqualTo(values(read, block.remaining()));
                read += block.remaining();
                state.releaseBuffer(block);
            }
        }

        /** Puts notices and at most so many frames with bytes on the link; returns how many bytes. */
        int send(int frames) {
            for (ByteBuffer notice = state.nextControlFrame(now);
                    notice != null;
                    notice = state.nextControlFrame(now)) {
                notices.add(notice);
            }
            int bytes = 0;
            for (int i = 0; i < frames; i++) {
                ByteBuffer frame = state.nextDataFrame();
                if (frame == null) {
                    break;
                }
                bytes += frame.remaining();
                data.add(ByteBuffer.allocate(frame.remaining()).put(frame).flip());
            }
            return bytes;
        }

        /** So many frames of each kind arrive; returns whether there were any. */
        boolean passTo(End other, int frames) {
            boolean any = false;
            for (Deque<ByteBuffer> lane : List.of(notices, data)) {
                for (int i = 0; i < frames && !lane.isEmpty(); i++) {
                    other.state.onFrame(StreamFrameCodec.decode(lane.remove()).orElseThrow(), now);
                    any = true;
                }
            }
            return any;
        }

        private void lose() {
            notices.clear();
            data.clear();
            state.onRelinked();
        }
    }
}
