package io.barrel.p2p.internal.runtime.delivery;

import io.barrel.p2p.internal.base.framing.Buffers;
import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.framing.Protocols;
import io.barrel.p2p.internal.base.memory.BoundedMap;
import io.barrel.p2p.internal.io.link.Link;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.internal.protocol.stream.StreamAbort;
import io.barrel.p2p.internal.protocol.stream.StreamFrame;
import io.barrel.p2p.internal.protocol.stream.StreamFrameCodec;
import io.barrel.p2p.internal.protocol.stream.StreamKey;
import io.barrel.p2p.internal.runtime.metrics.StreamStatistics;
import io.barrel.p2p.stream.StreamFailure;
import io.barrel.p2p.wire.MalformedInputException;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The streams with one peer. They send round-robin, each on its lane of the link. On the loop. */
final class PeerStreams {

    /** How long a completed stream lingers to acknowledge retransmissions, in microseconds. */
    private static final long LINGER_MICROS = 10_000_000;

    /** How many completed streams linger at most. */
    private static final int MAX_LINGERING = 1_024;

    private final Loop loop;
    private final StreamStatistics statistics;
    private final NodeId peer;

    /** Delivers a frame to this node, later; null unless the peer is this node. */
    private final @Nullable Consumer<ByteBuffer> loopback;

    private final Map<StreamKey, OpenStream> open = new LinkedHashMap<>();
    private final BoundedMap<StreamKey, OpenStream> complete = new BoundedMap<>(MAX_LINGERING);
    private final List<Deque<OpenStream>> lanes = new ArrayList<>();
    private @Nullable Link link;

    /**
     * Creates an instance with no streams.
     *
     * @param link to the node; null if there is none, or for this node itself
     */
    PeerStreams(
            Loop loop,
            StreamStatistics statistics,
            NodeId peer,
            @Nullable Link link,
            @Nullable Consumer<ByteBuffer> loopback) {
        this.loop = loop;
        this.statistics = statistics;
        this.loopback = loopback;
        this.peer = peer;
        this.link = link;
        for (int lane = 0; lane < Link.STREAM_LANES; lane++) {
            lanes.add(new ArrayDeque<>());
        }
    }

    long now() {
        return loop.nowMicros();
    }

    void add(StreamKey key, OpenStream stream) {
        open.put(key, stream);
    }

    /** The streams that have not ended. */
    List<StreamSnapshot> snapshots() {
        return open.values().stream().map(OpenStream::snapshot).toList();
    }

    boolean contains(StreamKey key) {
        return open.containsKey(key) || complete.get(key) != null;
    }

    /** How many streams have not ended. */
    int size() {
        return open.size();
    }

    boolean isEmpty() {
        return open.isEmpty() && complete.values().isEmpty();
    }

    /** Whether the peer has unacknowledged data. */
    boolean hasUnacked() {
        return open.values().stream().anyMatch(stream -> stream.state().hasUnacked());
    }

    /** Another link carries frames now, or none. */
    @SuppressWarnings("ReferenceEquality") // compared by identity
    void onLinkChanged(@Nullable Link now) {
        if (now == link) {
            return;
        }
        link = now;
        if (now != null) {
            for (Collection<OpenStream> streams : List.of(open.values(), complete.values())) {
                for (OpenStream stream : List.copyOf(streams)) {
                    stream.state().onRelinked();
                    onChanged(stream);
                }
            }
        }
    }

    void onFrame(StreamFrame frame) {
        StreamKey key = new StreamKey(peer, frame.id(), !frame.opener());
        OpenStream stream = open.containsKey(key) ? open.get(key) : complete.get(key);
        if (stream != null) {
            try {
                stream.state().onFrame(frame, now());
            } catch (MalformedInputException e) {
                // The stream fails, because the peer would send the same malformed frame over the next link.
                stream.state().fail(StreamFailure.LOST, 0);
                throw e;
            } finally {
                onChanged(stream);
            }
        } else if (!(frame instanceof StreamFrame.Reset)) {
            sendControl(StreamFrameCodec.encode(new StreamFrame.Reset(key.id(), key.opener(), StreamFailure.LOST, 0)));
        }
    }

    /** The state of a stream may have changed: completes calls and sends what is due. */
    void onChanged(OpenStream stream) {
        stream.completeCalls();
        for (ByteBuffer control = stream.state().nextControlFrame(now());
                control != null;
                control = stream.state().nextControlFrame(now())) {
            sendControl(control);
        }
        StreamKey key = stream.terms().key();
        StreamAbort end = stream.state().end();
        if (end != null || stream.state().isComplete()) {
            if (open.remove(key) != null) {
                stream.state().release();
                statistics.onClosed(end == null ? null : end.failure());
                if (end == null) {
                    linger(key, stream);
                }
            }
            return;
        }
        Deque<OpenStream> lane = lanes.get(laneOf(key));
        if (!stream.queued) {
            stream.queued = true;
            lane.add(stream);
        }
        send(laneOf(key));
        // Sending may have freed capacity.
        stream.completeCalls();
    }

    private void linger(StreamKey key, OpenStream stream) {
        stream.completedAt = now();
        complete.put(key, stream);
    }

    private static int laneOf(StreamKey key) {
        return Math.floorMod(key.id(), Link.STREAM_LANES);
    }

    /** Sends on a lane while it is writable. */
    void send(int lane) {
        Deque<OpenStream> waiting = lanes.get(lane);
        while (!waiting.isEmpty() && isWritable(lane)) {
            OpenStream next = waiting.remove();
            ByteBuffer frame = next.state().nextDataFrame();
            if (frame == null) {
                next.queued = false;
            } else {
                waiting.add(next);
                statistics.sent(frame.remaining());
                send(lane, frame);
            }
        }
    }

    private boolean isWritable(int lane) {
        return link == null ? loopback != null : link.pendingBytes(Link.LANES + lane) < Link.LANE_HIGH_WATER;
    }

    private void send(int lane, ByteBuffer payload) {
        if (link != null) {
            link.send(Link.LANES + lane, new Frame(Protocols.STREAM, payload));
        } else if (loopback != null) {
            loopback.accept(Buffers.copy(payload));
        }
    }

    /** Sends a control frame, which must not queue behind stream data. */
    private void sendControl(ByteBuffer control) {
        if (link != null) {
            link.send(new Frame(Protocols.STREAM, control));
        } else if (loopback != null) {
            loopback.accept(control);
        }
    }

    /** To be called about once a second. */
    void tick() {
        for (OpenStream stream : List.copyOf(open.values())) {
            stream.state().tick(now());
            onChanged(stream);
        }
        complete.values().removeIf(stream -> now() - stream.completedAt >= LINGER_MICROS);
    }

    /** Ends all streams early. */
    void fail(StreamFailure failure) {
        for (OpenStream stream : List.copyOf(open.values())) {
            stream.state().fail(failure, 0);
            onChanged(stream);
        }
    }
}
