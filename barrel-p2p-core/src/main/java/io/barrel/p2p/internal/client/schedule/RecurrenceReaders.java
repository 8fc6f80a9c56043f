package io.barrel.p2p.internal.client.schedule;

import io.barrel.p2p.internal.state.task.FixedDelay;
import io.barrel.p2p.internal.state.task.FixedRate;
import io.barrel.p2p.schedule.Recurrence;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Parses recurrences from their texts, by the kind before the colon.
 *
 * <p>Any thread may call it; the readers are in a concurrent map.
 */
final class RecurrenceReaders {

    private final Map<String, Function<String, ? extends Recurrence>> readers =
            new ConcurrentHashMap<>(Map.of(FixedRate.KIND, FixedRate::parse));

    void add(String kind, Function<String, Recurrence> reader) {
        readers.put(kind, reader);
    }

    /** Whether a text has a kind that this node cannot read, but another might. */
    boolean isOfUnknownKind(String text) {
        return !kind(text).isEmpty() && !readers.containsKey(kind(text)) && !FixedDelay.isFixedDelay(text);
    }

    private static String kind(String text) {
        return text.substring(0, Math.max(0, text.indexOf(':')));
    }

    /**
     * Reads a text.
     *
     * @throws IllegalArgumentException if this node cannot
     */
    Recurrence read(String text) {
        Function<String, ? extends Recurrence> reader = readers.get(kind(text));
        if (reader == null) {
            throw new IllegalArgumentException(
                    FixedDelay.isFixedDelay(text)
                            ? "A reminder cannot have a fixed delay; schedule it again from its handler"
                            : "This node cannot read the recurrence " + text + "; it must begin with one of "
                                    + new TreeSet<>(readers.keySet()) + " and a colon");
        }
        return reader.apply(text);
    }
}
