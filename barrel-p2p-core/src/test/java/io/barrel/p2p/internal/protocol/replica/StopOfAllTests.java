package io.barrel.p2p.internal.protocol.replica;

import static io.barrel.p2p.internal.protocol.replica.ReplicaNet.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.replica.ReplicaNet.Node;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All nodes are off for days, and start again one after the other with their disks. What was removed does not come
 * back, and what was written is not lost.
 */
@Tag("long")
class StopOfAllTests {

    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    private final ReplicaNet net = new ReplicaNet(1);
    private final Map<String, Node> nodes = new HashMap<>();
    private final Set<String> expected = new TreeSet<>();

    private Node running(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private void put(String node, String key) {
        running(node).put(key, "v");
        expected.add(key);
    }

    private void remove(String node, String key) {
        assertThat(running(node).map.remove(bytes(key), net.now))
                .as("%s has %s", node, key)
                .isTrue();
        expected.remove(key);
    }

    private void start(String name) {
        Node former = nodes.get(name);
        nodes.put(name, net.start(name, former == null ? Map.of() : former.disk));
    }

    private void stop(String name) {
        net.stop(running(name));
    }

    private void allHaveWhatIsExpected() {
        assertThat(net.nodes.values()).allSatisfy(node -> {
            Set<String> keys = new TreeSet<>();
            node.map.forEach((key, value) -> keys.add(key.toStringUtf8()));
            assertThat(keys).as("keys of %s", node.id).isEqualTo(expected);
        });
    }

    /** One node is off on Friday, when the others remove things. On Monday each starts two hours after the former. */
    @ParameterizedTest
    @MethodSource("orders")
    void nothingIsResurrectedAndNothingIsLost(List<String> order) {
        NAMES.forEach(this::start);
        for (String name : NAMES) {
            put(name, "always of " + name);
            put(name, "until friday, of " + name);
            put(name, "until monday, of " + name);
        }
        put("a", "until the last stops");
        net.run(Duration.ofMinutes(5));

        stop("d");
        net.run(Duration.ofHours(1));
        remove("a", "until friday, of d");
        remove("b", "until friday, of a");
        net.run(Duration.ofHours(3));
        remove("a", "until friday, of b");
        put("a", "late, of a");
        net.run(Duration.ofMinutes(10));
        stop("a");
        remove("b", "until friday, of c");
        put("b", "late, of b");
        net.run(Duration.ofMinutes(10));
        stop("b");
        remove("c", "until the last stops");
        put("c", "late, of c");
        net.run(Duration.ofMinutes(10));
        stop("c");
        net.run(Duration.ofHours(60));

        for (String name : order) {
            start(name);
            net.run(Duration.ofMinutes(1));
            remove(name, "until monday, of " + name);
            put(name, "new, of " + name);
            net.run(Duration.ofHours(2));
        }
        allHaveWhatIsExpected();
    }

    static Stream<List<String>> orders() {
        return orders(List.of()).stream();
    }

    private static List<List<String>> orders(List<String> beginning) {
        if (beginning.size() == NAMES.size()) {
            return List.of(beginning);
        }
        return NAMES.stream()
                .filter(name -> !beginning.contains(name))
                .flatMap(name -> orders(
                        Stream.concat(beginning.stream(), Stream.of(name)).toList())
                        .stream())
                .toList();
    }

    /** Two nodes were off when others removed something and forgot it, and they are the first to meet again. */
    @Test
    void nodesThatWereAwayTogetherResurrectNothing() {
        NAMES.forEach(this::start);
        put("a", "removed");
        put("a", "stays");
        net.run(Duration.ofMinutes(5));
        stop("c");
        stop("d");
        net.run(Duration.ofHours(1));
        remove("a", "removed");
        put("b", "later");
        net.run(Duration.ofHours(20));
        stop("a");
        stop("b");
        net.run(Duration.ofHours(40));
        start("c");
        start("d");
        put("c", "new");
        net.run(Duration.ofHours(5));
        start("a");
        start("b");
        net.run(Duration.ofMinutes(2));
        allHaveWhatIsExpected();
    }

    /** Two of three disks are new. Their nodes run for hours, and archive removals, before the third one starts. */
    @Test
    void onlyDiskThatIsLeftIsEnough() {
        List.of("a", "b", "c").forEach(this::start);
        put("a", "one");
        put("b", "two");
        net.run(Duration.ofMinutes(5));
        List.of("a", "b", "c").forEach(this::stop);
        nodes.remove("a");
        nodes.remove("b");
        net.run(Duration.ofHours(10));
        start("a");
        start("b");
        put("a", "short");
        net.run(Duration.ofMinutes(1));
        remove("b", "short");
        net.run(Duration.ofHours(3));
        assertThat(running("a").replica.countedEntries()).isZero();
        start("c");
        net.run(Duration.ofMinutes(2));
        allHaveWhatIsExpected();
    }

    /**
     * A computer without a battery begins with an earlier time, until it gets the right one. That may be before or
     * after the node last met others.
     */
    @ParameterizedTest
    @ValueSource(ints = {11, 15})
    void nodeWhoseClockIsBehindAtFirstLosesNothing(int hours) {
        List.of("a", "b", "c").forEach(this::start);
        put("a", "early");
        net.run(Duration.ofMinutes(5));
        net.unlink(running("a"), running("b"));
        net.unlink(running("a"), running("c"));
        net.run(Duration.ofHours(2));
        put("a", "alone");
        stop("a");
        put("b", "late");
        net.run(Duration.ofMinutes(5));
        stop("b");
        stop("c");
        net.run(Duration.ofHours(10));
        startBehind("a", hours);
        net.run(Duration.ofMinutes(1));
        running("a").skew = 0;
        net.run(Duration.ofMinutes(2));
        assertThat(running("a").get("alone")).isEqualTo("v");
        putAndRemove("a");
        start("b");
        start("c");
        net.run(Duration.ofMinutes(2));
        allHaveWhatIsExpected();
    }

    /** Two nodes have missed the same. One of them does not know yet until when. */
    @Test
    void nodeWhoseClockIsBehindDoesNotPassForOneThatHasMissedNothing() {
        NAMES.forEach(this::start);
        put("a", "early");
        net.run(Duration.ofMinutes(5));
        stop("a");
        stop("b");
        put("c", "late");
        net.run(Duration.ofMinutes(5));
        stop("c");
        stop("d");
        net.run(Duration.ofHours(10));
        startBehind("a", 11);
        start("b");
        net.run(Duration.ofMinutes(2));
        running("a").skew = 0;
        putAndRemove("b");
        start("c");
        start("d");
        net.run(Duration.ofMinutes(2));
        allHaveWhatIsExpected();
    }

    private void startBehind(String name, int hours) {
        nodes.put(
                name,
                net.start(name, running(name).disk, Duration.ofHours(-hours).toMillis()));
    }

    /** A key comes and goes, and its tombstone is archived. */
    private void putAndRemove(String name) {
        put(name, "short");
        remove(name, "short");
        net.run(Duration.ofHours(3));
    }

    /** SQLite does not notice every damage: a node may get back an earlier state of its disk. */
    @Test
    void earlierStateOfADiskIsRepairedByOthers() {
        List.of("a", "b").forEach(this::start);
        put("a", "removed later");
        net.run(Duration.ofMinutes(5));
        Map<ByteString, ReplicaEntry> earlier = Map.copyOf(running("a").disk);
        put("a", "written later");
        net.run(Duration.ofMinutes(5));
        remove("b", "removed later");
        net.run(Duration.ofHours(2));
        stop("a");
        nodes.put("a", net.start("a", earlier));
        net.run(Duration.ofMinutes(2));
        allHaveWhatIsExpected();
    }

    /** What a node reads from a damaged file says nothing of the entries that are not there. */
    @Test
    void damagedDiskRemovesNothingFromOthers() {
        List.of("a", "b").forEach(this::start);
        put("a", "one");
        put("b", "two");
        net.run(Duration.ofMinutes(5));
        List.of("a", "b").forEach(this::stop);
        net.run(Duration.ofHours(10));
        Map<ByteString, ReplicaEntry> rest = running("a").disk;
        assertThat(rest.remove(bytes("two"))).isNotNull();
        start("a");
        running("a").handle(new ReplicaInput.RewriteAll());
        put("a", "short");
        remove("a", "short");
        net.run(Duration.ofHours(3));
        start("b");
        net.run(Duration.ofMinutes(2));
        allHaveWhatIsExpected();
    }
}
