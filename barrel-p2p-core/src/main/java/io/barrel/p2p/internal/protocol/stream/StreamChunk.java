package io.barrel.p2p.internal.protocol.stream;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Bytes of a stream that the application has written, as the frame in which they travel. They are copied on the
 * thread of the application, and kept until the peer has them.
 */
public final class StreamChunk {

    /** Max bytes of a chunk: other streams of the same lane wait while it is sent. */
    static final int MAX_BYTES = 64 << 10;

    /** Smaller queued chunks are coalesced. */
    private static final int COALESCE_BYTES = 4 << 10;

    /** What one costs in addition to its buffer: its objects. */
    private static final int OVERHEAD = 128;

    private final ByteBuffer frame;
    private final boolean last;
    private long offset;

    private StreamChunk(ByteBuffer memory, boolean last) {
        this.frame = memory.limit(StreamFrameCodec.DATA_HEADER);
        this.last = last;
    }

    /** Copies bytes, from the position to the limit of a buffer. */
    static List<StreamChunk> of(ByteBuffer content, BlockPool blocks) {
        ByteBuffer rest = content.duplicate();
        List<StreamChunk> chunks = new ArrayList<>();
        while (rest.hasRemaining()) {
            int length = Math.min(rest.remaining(), MAX_BYTES);
            StreamChunk chunk = new StreamChunk(blocks.acquire(StreamFrameCodec.DATA_HEADER + length), false);
            chunk.append(rest.slice(rest.position(), length));
            rest.position(rest.position() + length);
            chunks.add(chunk);
        }
        return chunks;
    }

    /** The end of a stream. */
    static StreamChunk end() {
        return new StreamChunk(ByteBuffer.allocate(StreamFrameCodec.DATA_HEADER), true);
    }

    private void append(ByteBuffer content) {
        int end = frame.limit();
        frame.limit(end + content.remaining());
        frame.put(end, content, content.position(), content.remaining());
    }

    private ByteBuffer content() {
        return frame.slice(frame.position() + StreamFrameCodec.DATA_HEADER, length());
    }

    /** Takes away its first bytes, as a frame of their own. */
    StreamChunk split(int bytes) {
        StreamChunk first = new StreamChunk(ByteBuffer.allocate(StreamFrameCodec.DATA_HEADER + bytes), false);
        first.append(content().limit(bytes));
        first.setOffset(offset);
        // The header of the rest replaces the last of those bytes.
        frame.position(frame.position() + bytes);
        offset += bytes;
        return first;
    }

    /** This one, or a copy with spare capacity if it is small. */
    StreamChunk withSpareCapacity() {
        if (last || length() >= COALESCE_BYTES) {
            return this;
        }
        StreamChunk copy =
                new StreamChunk(ByteBuffer.allocate(StreamFrameCodec.DATA_HEADER + 2 * COALESCE_BYTES), false);
        copy.append(content());
        return copy;
    }

    /** Appends the bytes of the next one; false if they do not fit. */
    boolean tryAppend(StreamChunk next) {
        if (last || next.last || frame.capacity() - frame.limit() < next.length()) {
            return false;
        }
        append(next.content());
        return true;
    }

    /** Sets how many bytes of the stream come before these. */
    void setOffset(long before) {
        offset = before;
    }

    int length() {
        return frame.remaining() - StreamFrameCodec.DATA_HEADER;
    }

    /** How many bytes of the stream there are with these; the end of the stream counts as one. */
    long end(boolean withEnd) {
        return offset + length() + (withEnd && last ? 1 : 0);
    }

    /** How much memory it takes. */
    int memory() {
        return OVERHEAD + frame.capacity();
    }

    /** Releases its buffer: the peer has acknowledged it. */
    void release(BlockPool blocks) {
        blocks.release(frame);
    }

    /** The frame; to be copied before the next call. */
    ByteBuffer frame(long id, boolean opener, boolean more) {
        StreamFrameCodec.header(frame, id, opener, offset, last, more);
        return frame.duplicate();
    }
}
