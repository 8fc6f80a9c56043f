package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What {@code get} deserializes again, and what it does not. */
class MapReadCacheTests extends LocalNodesTest {

    private final AtomicInteger reads = new AtomicInteger();

    private record Box(Object content) {}

    record Copying(List<String> content) {
        @Override
        public List<String> content() {
            return List.copyOf(content);
        }
    }

    private <T> MapFormat<T> format(Function<String, T> reader) {
        return new MapFormat<>() {
            @Override
            public ByteBuffer write(T object) throws Exception {
                return MapFormat.TEXT.write(String.valueOf(object instanceof Box box ? box.content() : object));
            }

            @Override
            public T read(ByteBuffer bytes) throws Exception {
                reads.incrementAndGet();
                return reader.apply(MapFormat.TEXT.read(bytes));
            }
        };
    }

    private static ReplicatedMap<String, String> text(LocalNode node) {
        return node.p2p.maps().map("m", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void done(CompletionStage<Void> change) {
        assertThat(change.toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);
    }

    private int readsOfThreeGets(LocalNode node, Object value) {
        MapFormat<Object> values = format(text -> value);
        reads.set(0);
        IntStream.range(0, 3)
                .forEach(number -> assertThat(
                                node.p2p.maps().map("m", MapFormat.TEXT, values).get("k"))
                        .containsSame(value));
        return reads.get();
    }

    @Test
    void onlyImmutableValuesAreShared() {
        LocalNode node = start("n0");
        done(text(node).put("k", "v"));

        assertThat(List.of(
                        "text",
                        1L,
                        BigDecimal.TEN,
                        Instant.EPOCH,
                        DayOfWeek.MONDAY,
                        new Box(new Box(UUID.randomUUID())),
                        new Box(List.of(1, 2, 3)),
                        new Box(Map.of("a", Set.of("b"))),
                        new Box(Optional.of("a"))))
                .allSatisfy(value -> assertThat(readsOfThreeGets(node, value)).isOne());
        assertThat(List.of(
                        new byte[1],
                        new BitSet(),
                        new AtomicInteger(),
                        new Box(new int[0]),
                        new Box(new ArrayList<>()),
                        new Box(List.of(new BitSet())),
                        new Box(Map.of("a", new HashSet<>())),
                        new Box(Optional.of(new int[0])),
                        new Box(Collections.unmodifiableList(new ArrayList<>())),
                        new Copying(new ArrayList<>())))
                .allSatisfy(value -> assertThat(readsOfThreeGets(node, value)).isEqualTo(3));
    }

    @Test
    void everyKindOfChangeIsSeen() {
        start(2, UnaryOperator.identity());
        ReplicatedMap<String, String> here = text(nodes.get(0));
        ReplicatedMap<String, String> there = text(nodes.get(1));
        List<Runnable> removals =
                List.of(() -> there.remove("k"), there::clear, () -> there.put("k", "short", Duration.ofMillis(1)));
        for (Runnable removal : removals) {
            for (String value : List.of("first", "second")) {
                there.put("k", value);
                assertThat(there.get("k")).as("its own write").contains(value);
                await().atMost(AWAIT_TIMEOUT).until(() -> here.get("k").equals(Optional.of(value)));
            }
            removal.run();
            await().atMost(AWAIT_TIMEOUT).until(() -> here.get("k").isEmpty());
        }
    }

    @Test
    void readerNeverGetsAnOlderValueThanOneThatWasAcknowledged() {
        LocalNode node = start("n0");
        ReplicatedMap<String, Integer> map = node.p2p.maps().map("m", MapFormat.TEXT, format(Integer::valueOf));
        AtomicInteger acknowledged = new AtomicInteger();
        done(map.put("k", 0));
        CompletableFuture<Void> writer =
                CompletableFuture.runAsync(() -> IntStream.rangeClosed(1, 200).forEach(value -> {
                    done(map.put("k", value));
                    acknowledged.set(value);
                }));
        while (!writer.isDone()) {
            int least = acknowledged.get();
            assertThat(map.get("k").orElseThrow()).isGreaterThanOrEqualTo(least);
        }
        assertThat(writer).isCompleted();
    }

    @Test
    void immutableKeyIsSerializedOnce() {
        LocalNode node = start("n0");
        ReplicatedMap<Box, String> map = node.p2p.maps().map("m", format(Box::new), MapFormat.TEXT);
        done(map.put(new Box("k"), "v"));
        map.get(new Box("k"));
        done(text(node).put("k", "v"));
        reads.set(0);

        assertThat(map.get(new Box("k"))).contains("v");
        assertThat(reads).hasValue(0);
    }
}
