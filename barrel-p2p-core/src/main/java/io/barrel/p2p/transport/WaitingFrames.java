package io.barrel.p2p.transport;

import io.barrel.p2p.wire.Frame;
import java.util.ArrayList;
import java.util.List;

/** Buffers frames for a peer while its lost link is redialled. */
final class WaitingFrames {

    /** How many may wait. */
    static final int MOST = 256;

    /** How many bytes they may have. */
    private static final int MOST_BYTES = 4 << 20;

    private final List<Frame> frames = new ArrayList<>();
    private long bytes;

    boolean hasRoom(Frame frame) {
        return frames.size() < MOST && bytes + frame.size() <= MOST_BYTES;
    }

    void add(Frame frame) {
        frames.add(frame);
        bytes += frame.size();
    }

    void sendOver(Link link) {
        frames.forEach(link::send);
        clear();
    }

    /** Drops them; returns how many there were. */
    int clear() {
        int dropped = frames.size();
        frames.clear();
        bytes = 0;
        return dropped;
    }
}
