package io.barrel.p2p.internal.protocol.replica;

import static io.barrel.p2p.internal.protocol.replica.ReplicaNet.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.replica.ReplicaNet.Node;
import io.barrel.p2p.internal.protocol.replica.ReplicaOutput.Keep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** What a durable replica writes to disk, and what it takes from there. */
class KeptEntriesTests {

    private final ReplicaNet net = new ReplicaNet(1);
    private final Node a = net.start("a", Map.of());

    /** The changes of entries since the last call. */
    private static List<Keep> taken(Node node) {
        List<Keep> kept = node.outputs(Keep.class).stream()
                .filter(keep -> !keep.key().isEmpty())
                .toList();
        node.outputs.clear();
        return kept;
    }

    private ReplicaEntry held(String key) {
        return Objects.requireNonNull(a.replica.get(bytes(key)));
    }

    @Test
    void eachChangeGoesToDisk() {
        Node b = net.start("b", Map.of());
        a.put("k", "own");
        assertThat(taken(a)).containsExactly(new Keep(bytes("k"), held("k"), true, false));

        net.run(Duration.ofSeconds(1));
        b.put("k", "theirs");
        net.run(Duration.ofSeconds(1));
        assertThat(a.get("k")).isEqualTo("theirs");
        assertThat(taken(a)).containsExactly(new Keep(bytes("k"), held("k")));

        a.replica.discard(bytes("k"), net.now);
        assertThat(taken(a)).containsExactly(new Keep(bytes("k"), null));
    }

    @Test
    void tombstoneIsArchivedOnDiskAfterAnHourAndDeletedAfterItsRetention() {
        a.map.writeTombstone(bytes("k"), net.now);
        net.run(Duration.ofMinutes(59));
        assertThat(a.disk.get(bytes("k"))).matches(entry -> !entry.isArchived());

        net.run(Duration.ofMinutes(3));
        assertThat(a.disk.get(bytes("k"))).matches(ReplicaEntry::isArchived);
        assertThat(taken(a)).extracting(Keep::deferrable).containsExactly(false, true);

        net.run(Duration.ofDays(10).minusMinutes(63));
        assertThat(a.disk).containsKey(bytes("k"));
        assertThat(a.replica.sync().horizon()).isZero();

        net.run(Duration.ofMinutes(12));
        assertThat(a.disk).doesNotContainKey(bytes("k"));
        assertThat(a.replica.sync().horizon()).isEqualTo(ReplicaNet.EPOCH);
    }

    @Test
    void restoredEntriesAreNotWrittenAgain() {
        a.put("k", "kept");
        net.stop(a);

        Node again = net.start("a", a.disk);

        assertThat(again.get("k")).isEqualTo("kept");
        assertThat(taken(again)).isEmpty();
    }

    @Test
    void nodeWithoutEntriesWritesNothing() {
        net.run(Duration.ofHours(1));

        assertThat(a.isSynchronized()).isTrue();
        assertThat(a.disk).isEmpty();
    }

    /** The loop has other work, too. Until the disk has all entries, it has no lineage on which others would rely. */
    @Test
    void allIsWrittenAgainInBatchesIfTheDiskIsLost() {
        for (int i = 0; i < 5_000; i++) {
            a.put("k" + i, "kept");
        }
        a.outputs.clear();

        a.handle(new ReplicaInput.RewriteAll());
        assertThat(taken(a)).hasSizeBetween(1, 1_100);
        assertThat(a.disk).doesNotContainKey(ReplicaHistory.KEY);
        a.handle(new ReplicaInput.RewriteAll());
        net.run(Duration.ofSeconds(1));

        assertThat(taken(a)).extracting(Keep::key).hasSize(5_000).doesNotHaveDuplicates();
        assertThat(a.disk).containsKey(ReplicaHistory.KEY);
    }
}
