package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.PROCESS_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes to nodes and records what they acknowledge, so they are judged by that and not by each other. Any thread. */
final class AcknowledgedWrites {

    /** Well below the number of changes that may wait on a node. */
    private static final int BATCH = 2_000;

    private final Map<String, Map<String, String>> tables = new HashMap<>();

    static List<String> keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    /** Makes a change for each key, and waits for all acknowledgements. */
    private static void awaitEach(List<String> keys, Function<String, CompletionStage<?>> change) {
        for (int from = 0; from < keys.size(); from += BATCH) {
            CompletableFuture<?>[] batch = keys.subList(from, Math.min(keys.size(), from + BATCH)).stream()
                    .map(key -> change.apply(key).toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new);
            CompletableFuture.allOf(batch)
                    .orTimeout(PROCESS_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
    }

    synchronized void put(StateNode node, String table, List<String> keys, String value) {
        awaitEach(keys, key -> node.put(table, key, value));
        keys.forEach(key -> table(table).put(key, value));
    }

    synchronized void remove(StateNode node, String table, List<String> keys) {
        awaitEach(keys, key -> node.remove(table, key));
        keys.forEach(table(table)::remove);
    }

    /** Fails unless the node has exactly what was acknowledged. */
    synchronized void assertHeldBy(StateNode node) {
        assertThat(tables).isNotEmpty();
        List<String> wrong = new ArrayList<>();
        tables.forEach((table, expected) -> {
            Map<String, String> has = node.snapshot(table);
            Stream.concat(expected.keySet().stream(), has.keySet().stream())
                    .distinct()
                    .forEach(key -> {
                        if (!has.containsKey(key)) {
                            wrong.add(table + "/" + key + " is lost");
                        } else if (!expected.containsKey(key)) {
                            wrong.add(table + "/" + key + " was removed and is there");
                        } else if (!has.get(key).equals(expected.get(key))) {
                            wrong.add(table + "/" + key + " has another value");
                        }
                    });
        });
        assertThat(wrong.stream().limit(10))
                .as("%d wrong entries on %s", wrong.size(), node.name())
                .isEmpty();
    }

    private Map<String, String> table(String name) {
        return tables.computeIfAbsent(name, unused -> new HashMap<>());
    }
}
