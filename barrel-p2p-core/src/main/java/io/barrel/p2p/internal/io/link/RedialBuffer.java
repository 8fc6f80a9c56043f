package io.barrel.p2p.internal.io.link;

import io.barrel.p2p.internal.base.framing.Frame;
import java.util.ArrayList;
import java.util.List;

/** Buffers frames for a peer while its lost link is redialled. */
final class RedialBuffer {

    /** How many frames may wait. */
    static final int MAX_FRAMES = 256;

    /** How many bytes the waiting frames may have. */
    private static final int MAX_BYTES = 4 << 20;

    private final List<Frame> frames = new ArrayList<>();
    private long bytes;

    boolean hasCapacity(Frame frame) {
        return frames.size() < MAX_FRAMES && bytes + frame.size() <= MAX_BYTES;
    }

    void add(Frame frame) {
        frames.add(frame);
        bytes += frame.size();
    }

    void flushTo(Link link) {
        frames.forEach(link::send);
        clear();
    }

    /** Drops the waiting frames; returns how many there were. */
    int clear() {
        int dropped = frames.size();
        frames.clear();
        bytes = 0;
        return dropped;
    }
}
