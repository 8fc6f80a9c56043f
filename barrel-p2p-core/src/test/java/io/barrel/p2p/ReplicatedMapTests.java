package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.discovery.Contact;
import io.barrel.p2p.discovery.DiscoveryBackend;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.runtime.engine.SpringTestNode;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.MapFullException;
import io.barrel.p2p.map.MapListener;
import io.barrel.p2p.map.MapOptions;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.map.ReplicatedMaps;
import io.barrel.p2p.security.AdmissionPolicy;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Maps of nodes on loopback. */
class ReplicatedMapTests extends LocalNodesTest {

    private final Map<String, String> received = new ConcurrentHashMap<>();

    private static ReplicatedMap<String, String> flags(LocalNode node) {
        return node.p2p.maps().map("flags", MapFormat.TEXT, MapFormat.TEXT);
    }

    private static void done(CompletionStage<Void> change) {
        assertThat(change.toCompletableFuture()).succeedsWithin(AWAIT_TIMEOUT);
    }

    private final class RecordingListener implements MapListener<String, String> {

        @Override
        public void changed(String key, String value) {
            received.put(key, value);
        }

        @Override
        public void removed(String key) {
            received.remove(key);
        }
    }

    @Test
    void allNodesReadWhatOneWritesAndAreNotified() {
        start(3, UnaryOperator.identity());
        ReplicatedMap<String, String> here = flags(nodes.get(0));
        ReplicatedMap<String, String> there = flags(nodes.get(2));
        done(here.put("beta", "on"));
        done(here.put("dark", "off"));
        assertThat(here.get("beta")).contains("on");
        await().atMost(AWAIT_TIMEOUT).until(() -> there.size() == 2);
        Subscription listening = there.listen(new RecordingListener());
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("beta", "on", "dark", "off")));
        done(here.remove("dark"));
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("beta", "on")));
        done(here.put("short", "1", Duration.ofMillis(200)));
        done(here.clear());
        await().atMost(AWAIT_TIMEOUT).until(received::isEmpty);
        assertThat(there.snapshot()).isEmpty();
        listening.close();
        done(here.put("beta", "again"));
        await().atMost(AWAIT_TIMEOUT).until(() -> there.snapshot().equals(Map.of("beta", "again")));
        assertThat(received).isEmpty();
    }

    @Test
    @Tag("long")
    void ephemeralEntriesAreRemovedWithTheirNode() {
        start(2, UnaryOperator.identity());
        ReplicatedMap<String, String> there = flags(nodes.get(1));
        done(flags(nodes.get(0)).putEphemeral("desk", "n0"));
        await().atMost(AWAIT_TIMEOUT).until(() -> there.get("desk").isPresent());
        nodes.get(0).close();
        await().atMost(AWAIT_TIMEOUT).until(() -> there.get("desk").isEmpty());
    }

    @Test
    void listenerStaysOverARestart() {
        LocalNode node = start("n0");
        flags(node).listen(new RecordingListener());
        node.p2p.stop();
        assertThat(flags(node).put("a", "1").toCompletableFuture())
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("Cannot write to the map flags: this node has stopped");
        node.start();
        done(flags(node).put("a", "1"));
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("a", "1")));
    }

    @Test
    @Tag("long")
    void listenerThatOutlastsTheStopGetsNoRemovalOfAKeyThatExists() throws InterruptedException {
        LocalNode node = start("a");
        BlockingQueue<Thread> reading = new LinkedBlockingQueue<>();
        CompletableFuture<Void> stopped = new CompletableFuture<>();
        MapFormat<String> slowKeys = new MapFormat<>() {
            @Override
            public ByteBuffer write(String key) throws Exception {
                return MapFormat.TEXT.write(key);
            }

            @Override
            public String read(ByteBuffer bytes) throws Exception {
                if (Thread.currentThread().getName().endsWith("-maps")) {
                    reading.add(Thread.currentThread());
                    stopped.join();
                }
                return MapFormat.TEXT.read(bytes);
            }
        };
        ReplicatedMap<String, String> map = node.p2p.maps().map("flags", slowKeys, MapFormat.TEXT);
        done(map.put("beta", "on"));
        received.put("beta", "earlier");
        map.listen(new RecordingListener());
        await().atMost(AWAIT_TIMEOUT).until(() -> !reading.isEmpty());

        node.p2p.stop();
        stopped.complete(null);
        reading.element().join(AWAIT_TIMEOUT.toMillis());
        assertThat(received).containsEntry("beta", "earlier");

        node.start();
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("beta", "on")));
    }

    @Test
    void listenerIsNotifiedOfRemovalsWhileTheNodeWasStopped() {
        LocalNode node = start("n0");
        flags(node).listen(new RecordingListener());
        done(flags(node).put("lasting", "1"));
        done(flags(node).putEphemeral("desk", "n0"));
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("lasting", "1", "desk", "n0")));
        node.p2p.stop();
        node.start();
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("lasting", "1")));
    }

    @Test
    void writeBeyondTheLimitIsRefusedAndCounted() {
        LocalNode node = start("n0");
        MeterRegistry registry = new SimpleMeterRegistry();
        node.p2p.metrics().bindTo(registry);
        ReplicatedMap<String, String> small = node.p2p
                .maps()
                .map(
                        "small",
                        MapFormat.TEXT,
                        MapFormat.TEXT,
                        MapOptions.builder().maxEntries(1).build());
        done(small.put("a", "1"));
        assertThat(small.put("b", "1").toCompletableFuture())
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(MapFullException.class)
                .withMessageContaining("max-entries");
        assertThat(registry.get("barrel.p2p.map.full").counter().count()).isEqualTo(1);
        assertThat(registry.get("barrel.p2p.map.entries").gauge().value()).isEqualTo(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> small.put("", "1"))
                .withMessageContaining("1 to " + ReplicatedMaps.MAX_KEY);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> small.put("a", "x".repeat(ReplicatedMaps.MAX_VALUE + 1)))
                .withMessageContaining("64000");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> node.p2p.maps().map("a\0b", MapFormat.TEXT, MapFormat.TEXT));
        assertThatIllegalArgumentException().isThrownBy(() -> small.put("a", "1", Duration.ZERO));
    }

    @Test
    void unreadableValueFailsItsGetAndIsSkippedBySnapshotsAndListeners() {
        LocalNode node = start("n0");
        done(flags(node).put("hunter2", "1"));
        flags(node).listen(new RecordingListener());
        await().atMost(AWAIT_TIMEOUT).until(() -> received.containsKey("hunter2"));

        done(node.p2p.maps().map("flags", MapFormat.TEXT, MapFormat.BYTES).put("hunter2", new byte[] {(byte) 0xFF}));
        done(flags(node).put("good", "1"));

        assertThatIllegalStateException()
                .isThrownBy(() -> flags(node).get("hunter2"))
                .withMessageStartingWith("A value of the map flags cannot be deserialized")
                .withMessageNotContaining("hunter2");
        assertThat(flags(node).snapshot()).isEqualTo(Map.of("good", "1"));
        await().atMost(AWAIT_TIMEOUT).until(() -> received.containsKey("good"));
        assertThat(received).as("the listener is told of no removal").containsKey("hunter2");
    }

    @Test
    void readsThrowBeforeTheStartAndAfterTheStop() {
        LocalNode node = node("n0", UnaryOperator.identity());
        ReplicatedMap<String, String> flags = flags(node);
        List<ThrowingCallable> reads = List.of(() -> flags.get("beta"), flags::size, flags::snapshot);

        assertThat(reads)
                .allSatisfy(read -> assertThatIllegalStateException()
                        .isThrownBy(read)
                        .withMessageStartingWith("Cannot read the map flags: this node has not started yet"));
        node.start();
        assertThat(flags.get("beta")).isEmpty();
        node.p2p.stop();
        assertThat(reads)
                .allSatisfy(read -> assertThatIllegalStateException()
                        .isThrownBy(read)
                        .withMessageStartingWith("Cannot read the map flags: this node has stopped"));
    }

    @Test
    @Tag("long")
    void codeThatTheSynchronizationWaitsForReadsWithoutWaiting() {
        LocalNode seed = start("n0");
        done(flags(seed).put("beta", "on"));
        CompletableFuture<ReplicatedMap<String, String>> started = new CompletableFuture<>();
        DiscoveryBackend backend = new DiscoveryBackend() {
            @Override
            public String name() {
                return "reading";
            }

            @Override
            public List<Contact> contacts() {
                Contact contact =
                        new Contact(null, seed.p2p.node().orElseThrow().self().address());
                return started.join().get("closed").isEmpty() ? List.of(contact) : List.of();
            }
        };
        AdmissionPolicy policy = candidate -> started.join().get("closed").isEmpty();

        started.complete(flags(start(
                "n1",
                builder -> builder.with(SpringTestNode.INSTANCE)
                        .discovery(List.of(backend))
                        .admission(List.of(policy)))));

        assertThat(started.join().get("beta")).contains("on");
    }

    @Test
    void valueThatDoesNotRoundTripIsRefusedWithoutQuotingIt() {
        MapFormat<String> numbersOnly = new MapFormat<>() {

            @Override
            public ByteBuffer write(String text) throws Exception {
                return TEXT.write(text);
            }

            @Override
            public String read(ByteBuffer bytes) throws Exception {
                return Integer.valueOf(TEXT.read(bytes)).toString();
            }
        };
        ReplicatedMap<String, String> map = start("n0").p2p.maps().map("pins", numbersOnly, numbersOnly);
        done(map.put("1", "1"));
        String secret = "hunter2";
        assertThatIllegalArgumentException()
                .isThrownBy(() -> map.put("2", secret))
                .withMessageStartingWith("A value of the map pins is refused, because it could not be read back")
                .satisfies(e -> assertThat(Throwables.getStackTrace(e)).doesNotContain(secret));
        assertThat(map.size()).isEqualTo(1);
        done(map.put(secret, "2"));
        assertThat(map.get(secret)).contains("2");
    }

    @Test
    @Tag("long")
    void putAllWritesSeveralBatchesWithTheTimeToLiveOfTheMap() {
        start(2, UnaryOperator.identity());
        Map<String, String> entries = new HashMap<>();
        IntStream.range(0, 2_100).forEach(i -> entries.put("k" + i, i < 20 ? "x".repeat(60_000) : "v" + i));
        done(flags(nodes.get(0)).putAll(entries));
        assertThat(flags(nodes.get(0)).size()).isEqualTo(2_100);
        await().atMost(AWAIT_TIMEOUT).until(() -> flags(nodes.get(1)).snapshot().equals(entries));

        MapOptions brief = MapOptions.builder().timeToLive(Duration.ofMillis(1)).build();
        done(nodes.get(0)
                .p2p
                .maps()
                .map("flags", MapFormat.TEXT, MapFormat.TEXT, brief)
                .putAll(Map.of("k99", "ends")));
        await().atMost(AWAIT_TIMEOUT).until(() -> flags(nodes.get(1)).get("k99").isEmpty());
    }

    @Test
    void putAllWritesNothingIfOneEntryIsInvalid() {
        ReplicatedMap<String, String> flags = flags(start("n0"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> flags.putAll(new TreeMap<>(Map.of("a", "1", "b", "x".repeat(64_001)))));
        done(flags.putAll(Map.of()));
        assertThat(flags.snapshot()).isEmpty();
    }

    @Test
    void putAllKeepsWhatItWroteBeforeTheMapWasFull() {
        MapOptions two = MapOptions.builder().maxEntries(2).build();
        ReplicatedMap<String, String> small = start("n0").p2p.maps().map("small", MapFormat.TEXT, MapFormat.TEXT, two);
        assertThat(small.putAll(new TreeMap<>(Map.of("a", "1", "b", "2", "c", "3")))
                        .toCompletableFuture())
                .failsWithin(AWAIT_TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(MapFullException.class);
        assertThat(small.snapshot()).containsOnlyKeys("a", "b");
    }

    @Test
    void listenerForOneKeyGetsOnlyThatKey() {
        ReplicatedMap<String, String> flags = flags(start("n0"));
        done(flags.putAll(Map.of("beta", "on", "dark", "on")));
        flags.listen("beta", new RecordingListener());
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("beta", "on")));
        done(flags.put("dark", "off"));
        done(flags.put("beta", "off"));
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("beta", "off")));
        done(flags.clear());
        await().atMost(AWAIT_TIMEOUT).until(received::isEmpty);
    }

    @Test
    void implementationOfAnEarlierReleaseGetsPutAllAndTheListenerForOneKey() {
        ReplicatedMap<String, String> flags = flags(start("n0"));
        @SuppressWarnings("unchecked")
        ReplicatedMap<String, String> earlier = (ReplicatedMap<String, String>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ReplicatedMap.class},
                (proxy, method, args) -> method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, args)
                        : method.invoke(flags, args));
        done(earlier.putAll(Map.of("beta", "on", "dark", "on")));
        earlier.listen("beta", new RecordingListener());
        await().atMost(AWAIT_TIMEOUT).until(() -> received.equals(Map.of("beta", "on")));
        done(flags.remove("beta"));
        await().atMost(AWAIT_TIMEOUT).until(received::isEmpty);
        assertThat(flags.snapshot()).containsOnlyKeys("dark");
    }
}
