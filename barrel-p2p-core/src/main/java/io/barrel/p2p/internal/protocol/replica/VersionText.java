package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.internal.base.clock.HybridClock;
import io.barrel.p2p.internal.base.text.JsonLine;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.wire.NodeId;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;

/** A version in an export: {@code time/counter/node}, or {@code time/counter/step/node}. Stateless. */
public enum VersionText {
    /** For versions {@code stamp:8 node}. */
    PLAIN(0),
    /** For versions {@code stamp:8 step:4 node}. */
    WITH_STEP(1);

    private static final int COUNTER_BITS = 16;

    private final int steps;

    VersionText(int steps) {
        this.steps = steps;
    }

    /** Adds a version to a line. */
    public JsonLine write(ByteString version, JsonLine line) {
        ByteBuffer numbers = version.asReadOnlyByteBuffer();
        long timestamp = numbers.getLong();
        String step = steps == 0 ? "" : Integer.toUnsignedString(numbers.getInt()) + "/";
        return line.put(
                EntryFormat.VERSION,
                Instant.ofEpochMilli(HybridClock.millis(timestamp)) + "/" + HybridClock.counter(timestamp) + "/" + step
                        + version.substring(numberBytes()).toStringUtf8());
    }

    private int numberBytes() {
        return Long.BYTES + steps * Integer.BYTES;
    }

    /**
     * The version of a line; empty if it has none.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    public ByteString read(JsonLine line) {
        if (!line.has(EntryFormat.VERSION)) {
            return ByteString.EMPTY;
        }
        String[] parts = line.text(EntryFormat.VERSION).split("/", 3 + steps);
        if (parts.length < 3 + steps) {
            throw invalid(line);
        }
        try {
            long millis = Instant.parse(parts[0]).toEpochMilli();
            int counter = Integer.parseInt(parts[1]);
            if (millis >>> (Long.SIZE - 1 - COUNTER_BITS) != 0 || counter >>> COUNTER_BITS != 0) {
                throw invalid(line);
            }
            ByteBuffer numbers = ByteBuffer.allocate(numberBytes()).putLong(millis << COUNTER_BITS | counter);
            if (steps > 0) {
                numbers.putInt(Integer.parseUnsignedInt(parts[2]));
            }
            return ByteString.copyFrom(numbers.flip())
                    .concat(ByteString.copyFromUtf8(NodeId.of(parts[2 + steps]).value()));
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
            throw invalid(line);
        }
    }

    private static IllegalArgumentException invalid(JsonLine line) {
        return line.invalid(EntryFormat.VERSION, "as the export wrote it, or be left out for an import with overwrite");
    }
}
