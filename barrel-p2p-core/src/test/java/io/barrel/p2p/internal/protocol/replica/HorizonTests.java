package io.barrel.p2p.internal.protocol.replica;

import static io.barrel.p2p.internal.protocol.replica.ReplicaNet.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.replica.ReplicaNet.Node;
import io.barrel.p2p.internal.shaded.protobuf.ByteString;
import io.barrel.p2p.replica.ReplicaConfig;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What happens to copies that meet after tombstones were archived or dropped. */
class HorizonTests {

    private static final Duration WHILE = Duration.ofMinutes(2);

    /** Longer than the retention of these tests. */
    private static final Duration LONG = Duration.ofHours(5);

    private final ReplicaNet net = new ReplicaNet(1);

    HorizonTests() {
        net.config =
                ReplicaConfig.builder().tombstoneRetention(Duration.ofHours(4)).build();
    }

    private Node start(String name) {
        Node node = net.start(name, Map.of());
        net.run(WHILE);
        return node;
    }

    private void remove(Node node, String key) {
        node.map.writeTombstone(bytes(key), net.now);
    }

    private static List<String> keys(Node node) {
        List<String> keys = new ArrayList<>();
        node.map.forEach((key, value) -> keys.add(key.toStringUtf8()));
        return keys;
    }

    private static List<String> setAside(Node node) {
        return node.setAside.stream().map(entry -> entry.key().toStringUtf8()).toList();
    }

    /** Two nodes have two keys. One of them is killed, and the other removes a key. Returns the two. */
    private List<Node> removalDuringADowntime() {
        Node a = start("a");
        Node away = start("away");
        away.put("removed", "v");
        a.put("stays", "v");
        net.run(WHILE);
        net.loss = 1;
        away.put("unconfirmed", "v");
        net.stop(away);
        net.run(WHILE);
        remove(a, "removed");
        return List.of(a, away);
    }

    @Test
    void downtimeWithinTheRetentionIsMerged() {
        List<Node> nodes = removalDuringADowntime();
        net.run(Duration.ofHours(3));
        Node back = net.start("away", nodes.get(1).disk);
        net.run(WHILE);

        assertThat(List.of(nodes.get(0), back))
                .allSatisfy(node -> assertThat(keys(node)).containsOnly("stays", "unconfirmed"));
        assertThat(back.setAside).isEmpty();
    }

    @Test
    void copyFromBeforeTheHorizonSetsAsideWhatThePeerLacksButForItsOwnUnconfirmedWrites() {
        List<Node> nodes = removalDuringADowntime();
        net.run(LONG);
        Node back = net.start("away", nodes.get(1).disk);
        net.run(WHILE);

        assertThat(List.of(nodes.get(0), back))
                .allSatisfy(node -> assertThat(keys(node)).containsOnly("stays", "unconfirmed"));
        assertThat(setAside(back)).containsExactly("removed");
        assertThat(back.outputs).containsOnlyOnce(new SyncOutput.Report(new SyncNotice.KeptUnconfirmed(1)));
        assertThat(back.isSynchronized()).isTrue();
        assertThat(nodes.get(0).setAside).isEmpty();
    }

    @Test
    void downtimeStaysOnRecordWhileTheNodeRunsAloneAndRestarts() {
        List<Node> nodes = removalDuringADowntime();
        net.run(LONG);
        Node alone = net.startApart("away", nodes.get(1).disk, 0);
        net.run(WHILE);
        alone.put("written alone", "v");
        net.stop(alone);
        Node back = net.start("away", alone.disk);
        net.run(WHILE);

        assertThat(keys(nodes.get(0))).containsOnly("stays", "unconfirmed", "written alone");
        assertThat(setAside(back)).containsExactly("removed");
    }

    @Test
    void whatOthersWroteAfterTheDowntimeStays() {
        List<Node> nodes = removalDuringADowntime();
        Node a = nodes.get(0);
        net.run(LONG);
        Node back = net.startApart("away", nodes.get(1).disk, 0);
        Node writer = net.startApart("writer", Map.of(), 0);
        net.run(WHILE);
        writer.put("written after", "v");
        writer.handle(new ReplicaInput.SyncWith(back.id));
        net.run(WHILE);
        net.stop(writer);
        net.run(WHILE);
        remove(a, "later");
        net.run(LONG);
        net.link(a, back);
        net.run(WHILE);

        assertThat(keys(a)).containsOnly("stays", "unconfirmed", "written after");
        assertThat(setAside(back)).containsExactly("removed");
    }

    @Test
    void staleCopyGivesNothingToAPeerThatIsNoNeighbour() {
        List<Node> nodes = removalDuringADowntime();
        net.run(LONG);
        Node back = net.startApart("away", nodes.get(1).disk, 0);
        nodes.get(0).handle(new ReplicaInput.SyncWith(back.id));
        back.handle(new ReplicaInput.SyncWith(nodes.get(0).id));
        net.run(WHILE);

        assertThat(keys(nodes.get(0))).containsOnly("stays", "unconfirmed");
    }

    @Test
    void joinerInheritsLineageAndHorizon() {
        List<Node> nodes = removalDuringADowntime();
        net.run(LONG);
        Node successor = start("heir");
        net.stop(nodes.get(0));
        Node back = net.start("away", nodes.get(1).disk);
        net.run(WHILE);

        assertThat(keys(successor)).containsOnly("stays", "unconfirmed");
        assertThat(setAside(back)).containsExactly("removed");
    }

    @Test
    void fileOfRelease2IsNeverSetAside() {
        List<Node> nodes = removalDuringADowntime();
        net.run(LONG);
        Map<ByteString, ReplicaEntry> disk = nodes.get(1).disk;
        ByteBuffer marks =
                ByteBuffer.allocate(16).putLong(ReplicaNet.EPOCH).putLong(0).flip();
        disk.put(ReplicaHistory.KEY, new ReplicaEntry(ReplicaHistory.KEY, ByteString.copyFrom(marks), null));
        Node back = net.start("away", disk);
        net.run(WHILE);

        assertThat(keys(nodes.get(0))).containsOnly("stays", "unconfirmed", "removed");
        assertThat(back.setAside).isEmpty();
    }

    @Test
    void copyFromADamagedFileMakesNoOtherStale() {
        List<Node> nodes = removalDuringADowntime();
        net.run(LONG);
        net.stop(nodes.get(0));
        Map<ByteString, ReplicaEntry> damaged = nodes.get(0).disk;
        damaged.remove(bytes("stays"));
        Node a = net.startDamaged("a", damaged);
        net.run(WHILE);
        net.start("away", nodes.get(1).disk);
        net.run(WHILE);

        assertThat(keys(a)).contains("stays");
    }

    @Test
    void nodesThatBothRanWhilePartitionedKeepEverything() {
        Node a = start("a");
        Node b = start("b");
        a.put("removed", "v");
        net.run(WHILE);
        net.unlink(a, b);
        net.loss = 1;
        remove(a, "removed");
        b.put("of b", "v");
        net.run(LONG);
        net.link(a, b);
        net.run(WHILE);

        assertThat(List.of(a, b)).allSatisfy(node -> assertThat(keys(node)).containsOnly("removed", "of b"));
    }

    @Test
    void foreignCopyIsMergedWholeWithOneWarning() {
        Node production = start("production");
        production.put("price", "v");
        net.run(WHILE);
        net.stop(production);
        Node staging = start("staging");
        staging.put("test", "v");
        remove(staging, "old test");
        net.run(LONG);
        Node back = net.start("production", production.disk);
        net.run(WHILE);

        assertThat(List.of(staging, back))
                .allSatisfy(node -> assertThat(keys(node)).containsOnly("price", "test"));
        assertThat(back.outputs(SyncOutput.Report.class))
                .map(SyncOutput.Report::notice)
                .filteredOn(SyncNotice.ForeignLineage.class::isInstance)
                .containsExactly(new SyncNotice.ForeignLineage(staging.id, 1, 1));
    }

    @Test
    void oldestTombstonesAreDroppedWhenThereAreTooManyAndCountAgainstNoWrite() {
        net.maxTombstones = 1_000;
        Node a = start("a");
        for (int i = 0; i < 5_000; i++) {
            remove(a, "k" + i);
            net.run(Duration.ofMillis(100));
            assertThat(a.replica.sync().tombstones()).isLessThan(1_020);
        }

        assertThat(a.content()).containsKeys("k4200", "k4999").doesNotContainKey("k3900");
        assertThat(a.replica.countedEntries()).isZero();
        assertThat(ReplicaNet.EPOCH + net.now - a.replica.sync().horizon()).isBetween(85_000L, 105_000L);
    }

    @Test
    void tombstonesAreBoundedInBytes() {
        net.dataBytes = 600_000;
        Node a = start("a");
        IntStream.range(0, 5_000).forEach(i -> {
            remove(a, "k".repeat(400) + i);
            net.run(Duration.ofMillis(100));
        });

        assertThat(a.replica.sync().tombstones() * 500).isBetween(90_000, 155_000);
    }

    @Test
    void tombstoneThatClearsIsDroppedLast() {
        net.maxTombstones = 100;
        net.rules = new LwwRules() {
            @Override
            public boolean isClear(ReplicaEntry tombstone) {
                return tombstone.key().equals(bytes("all"));
            }
        };
        Node a = start("a");
        remove(a, "all");
        IntStream.range(0, 500).forEach(i -> {
            net.run(Duration.ofSeconds(1));
            remove(a, "k" + i);
        });
        assertThat(a.content()).containsKey("all").doesNotContainKey("k0");

        net.run(LONG);
        assertThat(a.content()).isEmpty();
    }

    @Test
    @Tag("long")
    void memberThatTheRosterHasDroppedCountsUntilItsTombstonesDoNotFit() {
        net.dataBytes = 600_000;
        Node a = start("a");
        a.absent.onGone(ReplicaNet.node("away"), ReplicaNet.EPOCH + net.now, false);
        a.absent.onUnlisted(ReplicaNet.node("away"), Long.MAX_VALUE);
        removeLongKeys(a, 0, 1_000);
        net.run(Duration.ofHours(2));
        assertThat(a.replica.sync().tombstones()).isEqualTo(1_000);

        removeLongKeys(a, 1_000, 2_000);
        net.run(WHILE);
        assertThat(a.replica.sync().droppedEarly().orElseThrow().missedBy()).isEqualTo(ReplicaNet.node("away"));
        assertThat(a.replica.sync().tombstones()).isLessThan(300);
    }

    private void removeLongKeys(Node node, int from, int to) {
        for (int i = from; i < to; i++) {
            remove(node, "k".repeat(400) + i);
            net.run(Duration.ofMillis(100));
        }
    }

    @Test
    void nodesWithDifferentHorizonsGoQuiet() {
        Node large = start("large");
        net.maxTombstones = 200;
        Node small = start("small");
        IntStream.range(0, 3_000).forEach(i -> {
            remove(large, "k" + i);
            net.run(Duration.ofMillis(10));
        });
        net.run(Duration.ofMinutes(65));
        net.bytes = 0;
        net.run(Duration.ofMinutes(10));

        assertThat(large.replica.size()).isEqualTo(3_000);
        assertThat(small.replica.size()).isLessThanOrEqualTo(200);
        assertThat(net.bytes).isLessThan(10_000);
    }
}
