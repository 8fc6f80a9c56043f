package io.barrel.p2p.replica;

import io.barrel.p2p.clock.HybridClock;
import io.barrel.p2p.shaded.protobuf.ByteString;
import io.barrel.p2p.text.JsonLine;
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
        long stamp = numbers.getLong();
        String step = steps == 0 ? "" : Integer.toUnsignedString(numbers.getInt()) + "/";
        return line.put(
                EntryFormat.VERSION,
                Instant.ofEpochMilli(HybridClock.millis(stamp)) + "/" + HybridClock.counter(stamp) + "/" + step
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
            throw wrong(line);
        }
        try {
            long millis = Instant.parse(parts[0]).toEpochMilli();
            int counter = Integer.parseInt(parts[1]);
            if (millis >>> (Long.SIZE - 1 - COUNTER_BITS) != 0 || counter >>> COUNTER_BITS != 0) {
                throw wrong(line);
            }
            ByteBuffer numbers = ByteBuffer.allocate(numberBytes()).putLong(millis << COUNTER_BITS | counter);
            if (steps > 0) {
                numbers.putInt(Integer.parseUnsignedInt(parts[2]));
            }
            return ByteString.copyFrom(numbers.flip())
                    .concat(ByteString.copyFromUtf8(NodeId.of(parts[2 + steps]).value()));
        } catch (DateTimeException | ArithmeticException | IllegalArgumentException e) {
            throw wrong(line);
        }
    }

    private static IllegalArgumentException wrong(JsonLine line) {
        return line.wrong(EntryFormat.VERSION, "as the export wrote it, or be left out for an import with overwrite");
    }
}
