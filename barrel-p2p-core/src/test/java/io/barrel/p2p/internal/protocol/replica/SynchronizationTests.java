package io.barrel.p2p.internal.protocol.replica;

import static io.barrel.p2p.internal.protocol.replica.ReplicaNet.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.protocol.RecordingEffects;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Receipt;
import io.barrel.p2p.internal.protocol.replica.ReplicaNet.Node;
import io.barrel.p2p.internal.protocol.replica.SyncView.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a durable replica counts as synchronized, and what it confirms to a node that hands over. */
class SynchronizationTests {

    private static final Duration MOMENT = Duration.ofMillis(100);

    private final ReplicaNet net = new ReplicaNet(1);

    private Node empty(String name) {
        return net.startApart(name, Map.of(), 0);
    }

    /** A synchronized node with that many keys, which has not sent them to any peer. */
    private Node founder(int keys) {
        Node founder = empty("founder");
        founder.handle(new SyncInput.ContactsTried(ContactSearchResult.ALONE));
        net.loss = 1;
        IntStream.range(0, keys).forEach(key -> founder.put("k" + key, "v"));
        return founder;
    }

    /** Runs until a node is synchronized, and returns how many entries it has at that moment. */
    private int entriesWhenSynchronized(Node node) {
        for (int millis = 0; millis < 10_000 && !node.isSynchronized(); millis++) {
            net.run(Duration.ofMillis(1));
        }
        assertThat(node.isSynchronized()).isTrue();
        return node.replica.size();
    }

    private static List<SyncNotice> notices(Node node) {
        return node.outputs(SyncOutput.Report.class).stream()
                .map(SyncOutput.Report::notice)
                .toList();
    }

    @Test
    void nodeWithoutContactsIsSynchronizedAtOnce() {
        assertThat(founder(0).isSynchronized()).isTrue();
    }

    @Test
    void silentContactsProveNothingUntilTheTimeout() {
        Node node = empty("a");
        node.handle(new SyncInput.ContactsTried(ContactSearchResult.UNANSWERED));
        net.run(Duration.ofSeconds(19));
        assertThat(node.replica.sync().phase()).isEqualTo(Phase.WAITING);

        net.run(Duration.ofSeconds(2));
        assertThat(node.isSynchronized()).isTrue();
    }

    @Test
    void joinerIsSynchronizedWhenItHasEverything() {
        Node founder = founder(5_000);
        Node joiner = empty("joiner");
        net.link(joiner, founder);
        net.run(Duration.ofMillis(6));
        assertThat(joiner.replica.sync().phase()).isEqualTo(Phase.SYNCHRONIZING);
        assertThat(joiner.replica.sync().expectedEntries()).isEqualTo(5_000);
        assertThat(founder.isSynchronized()).isTrue();

        assertThat(entriesWhenSynchronized(joiner)).isEqualTo(5_000);
    }

    @Test
    void joinerGetsEachEntryOnceHoweverManyNeighboursItHas() {
        founder(5_000);
        net.start("second", Map.of());
        net.start("third", Map.of());
        net.run(Duration.ofSeconds(5));
        Node joiner = net.start("joiner", Map.of());
        assertThat(entriesWhenSynchronized(joiner)).isEqualTo(5_000);
        net.run(Duration.ofSeconds(5));
        assertThat(joiner.entriesReceived).isEqualTo(5_000);
    }

    @Test
    void joinerThatCopiesStillPassesOnItsOwnEntries() {
        Node founder = founder(5_000);
        Node joiner = empty("joiner");
        joiner.put("own", "v");
        net.link(joiner, founder);
        assertThat(entriesWhenSynchronized(joiner)).isEqualTo(5_001);
        assertThat(founder.get("own")).isEqualTo("v");
    }

    @Test
    void nodesThatStartTogetherWaitForEntriesFromSeveralHopsAway() {
        Node founder = founder(3_000);
        net.stop(founder);
        List<Node> chain = new ArrayList<>(List.of(net.startApart("founder", founder.disk, 0)));
        for (int i = 1; i < 6; i++) {
            chain.add(empty("n" + i));
            net.link(chain.get(i - 1), chain.get(i));
        }

        assertThat(entriesWhenSynchronized(chain.get(5))).isEqualTo(3_000);
        assertThat(notices(chain.get(5))).doesNotHaveAnyElementsOfTypes(SyncNotice.TimedOut.class);
    }

    @Test
    void emptyNodesThatHaveFoundEachOtherTryTheirOtherContactsFirst() {
        Node a = empty("a");
        Node b = empty("b");
        a.handle(new SyncInput.ContactsTried(ContactSearchResult.UNANSWERED));
        net.link(a, b);

        entriesWhenSynchronized(a);
        assertThat(a.outputs).hasAtLeastOneElementOfType(SyncOutput.DialUnknownSeeds.class);
    }

    @Test
    void newNodesThatStartTogetherBeginOneLineage() {
        List.of("a", "b", "c", "d").forEach(name -> net.start(name, Map.of()));
        net.run(Duration.ofMinutes(1));

        assertThat(net.nodes.values().stream()
                        .flatMap(node -> node.outputs(RecordingEffects.Send.class).stream())
                        .map(send -> Objects.requireNonNull(
                                        send.message(ReplicaEnvelope.class).state())
                                .lineage())
                        .filter(lineage -> lineage != 0)
                        .distinct())
                .hasSize(1);
    }

    @Test
    void joinerWhoseSourceDiesReportsAPartialCopy() {
        Node founder = founder(5_000);
        Node joiner = empty("joiner");
        net.link(joiner, founder);
        net.run(Duration.ofMillis(6));
        net.stop(founder);
        assertThat(joiner.replica.sync().expectedEntries()).isEqualTo(5_000);
        net.run(Duration.ofSeconds(21));

        assertThat(joiner.replica.size()).isLessThan(5_000);
        assertThat(notices(joiner))
                .filteredOn(SyncNotice.TimedOut.class::isInstance)
                .extracting(notice -> ((SyncNotice.TimedOut) notice).offered())
                .containsExactly(5_000);
    }

    @Test
    void isolatedNodeContinuesWhenItsPeersAreMarkedDead() {
        Node founder = founder(1);
        Node other = net.start("other", Map.of());
        net.run(MOMENT);
        founder.hasPeers = true;
        net.stop(other);
        net.run(Duration.ofSeconds(5));
        assertThat(founder.isSynchronized()).isFalse();

        founder.hasPeers = false;
        net.run(Duration.ofMillis(300));
        assertThat(founder.isSynchronized()).isTrue();
    }

    @Test
    void peerThatLeavesGracefullyCostsNothing() {
        Node founder = founder(1);
        Node other = net.start("other", Map.of());
        net.run(MOMENT);
        net.stop(other);

        assertThat(founder.isSynchronized()).isTrue();
    }

    /** Only the wall clock shows that a virtual machine was suspended. The tombstone is archived by then. */
    @Test
    void suspendedNodeLearnsOfOldRemovalsBeforeItIsSynchronizedAgain() {
        Node founder = founder(1);
        Node other = net.start("other", Map.of());
        net.run(MOMENT);
        founder.map.writeTombstone(bytes("k0"), net.now);
        founder.skew = Duration.ofHours(2).toMillis();
        founder.handle(new ReplicaInput.TimerFired(new ReplicaTimer.Sweep()));
        other.skew = founder.skew;
        other.heartbeat();

        assertThat(other.replica.isSynchronized(net.now)).isFalse();
        other.handle(new ReplicaInput.TimerFired(new ReplicaTimer.Synchronize()));
        entriesWhenSynchronized(other);
        assertThat(other.get("k0")).isEqualTo("nothing");
    }

    /** The node wakes before it notices that its links are dead, and its neighbours stay the same. */
    @Test
    void requestThatIsLostAfterAPauseIsRepeatedSoon() {
        Node founder = founder(1);
        Node other = net.start("other", Map.of());
        net.run(MOMENT);
        founder.map.writeTombstone(bytes("k0"), net.now);
        net.linksDead = true;
        other.skew = Duration.ofSeconds(30).toMillis();
        other.handle(new ReplicaInput.TimerFired(new ReplicaTimer.Synchronize()));
        net.run(MOMENT);
        assertThat(other.isSynchronized()).isFalse();

        net.linksDead = false;
        net.run(Duration.ofMillis(1_500));

        assertThat(other.isSynchronized()).isTrue();
        assertThat(other.get("k0")).isEqualTo("nothing");
    }

    @Test
    void joinerGivesASlowPeerMoreTimeWithEachAttempt() {
        Node founder = founder(100);
        net.latency = 3_000;
        Node joiner = empty("joiner");
        net.link(joiner, founder);
        net.run(Duration.ofMinutes(2));

        assertThat(joiner.isSynchronized()).isTrue();
        assertThat(joiner.replica.size()).isEqualTo(100);
        assertThat(notices(joiner)).doesNotHaveAnyElementsOfTypes(SyncNotice.TimedOut.class);
    }

    private Receipt handOver(Node from, Node to) {
        from.handle(new SyncInput.Left());
        from.handle(new SyncInput.HandOver(to.id));
        net.run(Duration.ofSeconds(1));
        return from.outputs(SyncOutput.HandedOver.class).get(0).receipt();
    }

    @Test
    void handOverBringsEverythingAndSynchronizesThePeer() {
        Node founder = founder(3_000);
        founder.map.writeTombstone(bytes("gone"), net.now);
        net.run(Duration.ofHours(2));
        Node successor = empty("heir");

        assertThat(handOver(founder, successor)).isEqualTo(Receipt.STORED);
        assertThat(successor.content()).isEqualTo(founder.content());
        assertThat(successor.isSynchronized()).isTrue();
    }

    @Test
    void peerThatIsStoppingReportsIt() {
        Node founder = founder(1);
        Node successor = empty("heir");
        successor.handle(new SyncInput.Left());

        assertThat(handOver(founder, successor)).isEqualTo(Receipt.LEAVING);
    }

    @Test
    void joinerWithTooLittleHeapStaysUnsynchronizedAndTakesNoHandOver() {
        Node founder = founder(3_000);
        net.dataBytes = 100_000;
        Node small = net.start("small", Map.of());
        net.run(Duration.ofMinutes(1));
        long sent = founder.entriesSent;
        net.run(Duration.ofMinutes(10));

        assertThat(small.replica.sync().phase()).isEqualTo(Phase.FULL);
        assertThat(small.replica.sync().memory().used()).isBetween(100_000L, 125_000L);
        assertThat(founder.entriesSent).isEqualTo(sent);
        assertThat(founder.isSynchronized()).isTrue();
        assertThat(handOver(founder, small)).isEqualTo(Receipt.REFUSED);
    }

    @Test
    void fullNodeTakesRemovalsAndRecovers() {
        Node founder = founder(600);
        net.dataBytes = 100_000;
        Node small = net.start("small", Map.of());
        net.run(Duration.ofMinutes(1));
        assertThat(small.replica.sync().phase()).isEqualTo(Phase.FULL);

        net.loss = 0;
        IntStream.range(100, 600).forEach(key -> founder.map.writeTombstone(bytes("k" + key), net.now));
        net.run(Duration.ofMinutes(1));

        assertThat(small.isSynchronized()).isTrue();
        assertThat(small.replica.countedEntries()).isEqualTo(100);
    }

    @Test
    void beyondItsLimitANodeWritesOnlyWhatIsNoLarger() {
        net.dataBytes = 10_000;
        Node node = founder(0);
        node.put("big", "x".repeat(9_700));

        assertThat(node.replica.fits(bytes("new"), 100)).isFalse();
        assertThat(node.replica.fits(bytes("big"), 9_800)).isFalse();
        assertThat(node.replica.fits(bytes("big"), 9_700)).isTrue();
        node.map.writeTombstone(bytes("big"), net.now);
        assertThat(node.replica.sync().memory().used()).isZero();
    }
}
