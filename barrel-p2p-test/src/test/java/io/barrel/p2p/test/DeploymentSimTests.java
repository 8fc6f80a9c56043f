package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.RecordedChange.EntryName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sequences that the {@link DeploymentScenario} has found. In the first three, release 2 deletes entries. */
class DeploymentSimTests {

    private static final String MAP = "settings";

    private Deployment deployment = new Deployment(1, false, false);

    private List<DeployedNode> start(int cluster, int count) {
        List<DeployedNode> nodes = IntStream.range(0, count)
                .mapToObj(i -> deployment.create(cluster, 0))
                .toList();
        deployment.start(nodes);
        deployment.advance(5_000);
        return nodes;
    }

    private void write(DeployedNode node, String space, String prefix, int count) {
        List<RecordedChange> writes = IntStream.range(0, count)
                .mapToObj(i -> node.application().write(new EntryName(space, prefix + i), null))
                .toList();
        deployment.advance(2_000);
        assertThat(writes).allMatch(write -> write.acknowledged);
    }

    private void restartTogether(List<DeployedNode> nodes) {
        deployment.stop(nodes);
        deployment.advance(2_000);
        deployment.start(nodes);
        deployment.advance(5_000);
    }

    private void removeAndWaitThreeHours(DeployedNode node) {
        node.application().remove(new EntryName(MAP, "k0"));
        node.application().remove(new EntryName(EntryName.REMINDERS, "k0"));
        deployment.advance(1_000);
        deployment.jump(Duration.ofHours(3));
        deployment.advance(Deployment.SWEEP_MILLIS);
    }

    @Test
    void emptyNodeThatJoinsHoursAfterARestartAndARemovalDeletesNothing() {
        List<DeployedNode> old = start(0, 2);
        write(old.get(0), MAP, "k", 3_000);
        deployment.advance(Deployment.SWEEP_MILLIS);
        restartTogether(old);
        removeAndWaitThreeHours(old.get(0));
        deployment.slow(old.get(1), 30);

        start(0, 1);

        assertThat(deployment.finish()).isEmpty();
    }

    @Test
    void foreignNodeWithAPastOfItsOwnDeletesNothing() {
        List<DeployedNode> foreign = start(1, 2);
        List<DeployedNode> production = start(0, 2);
        write(foreign.get(0), MAP, "k", 1);
        write(foreign.get(0), EntryName.REMINDERS, "k", 1);
        write(production.get(0), MAP, "kept", 100);
        write(production.get(0), EntryName.REMINDERS, "kept", 20);
        deployment.advance(Deployment.SWEEP_MILLIS);
        restartTogether(production);
        removeAndWaitThreeHours(foreign.get(0));

        deployment.merge();

        assertThat(deployment.finish()).isEmpty();
    }

    /** The seed decides which two nodes meet first. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void reminderThatFiresOnAnIsolatedNodeDeletesNoOtherReminders(long seed) {
        deployment = new Deployment(seed, true, false, Deployment.NAMES, SimSettings.DEFAULT.withAvailability());
        List<DeployedNode> nodes = start(0, 3);
        deployment.isolate(List.of(nodes.get(2)));
        deployment.advance(10_000);
        write(nodes.get(0), EntryName.REMINDERS, "kept", 20);
        deployment.advance(Deployment.SWEEP_MILLIS);
        deployment.isolate(List.of(nodes.get(1)));
        RecordedChange ordinary =
                nodes.get(2).application().write(new EntryName(EntryName.REMINDERS, "ordinary"), Duration.ofSeconds(5));
        deployment.advance(30_000);
        assertThat(deployment.record().changes()).anyMatch(change -> change.finishes == ordinary);
        deployment.jump(Duration.ofMinutes(30));
        deployment.advance(Deployment.SWEEP_MILLIS);

        deployment.heal();

        assertThat(deployment.finish()).isEmpty();
    }

    @Test
    void nodeThatStopsJustAfterAPartitionHandsOverToAMemberThatItPresumedDead() {
        List<DeployedNode> nodes = start(0, 2);
        deployment.isolate(List.of(nodes.get(1)));
        write(nodes.get(1), MAP, "k", 1);
        deployment.advance(40_000);
        deployment.heal();

        deployment.stop(List.of(nodes.get(1)));
        deployment.destroy(nodes.get(1));

        assertThat(deployment.finish()).isEmpty();
        assertThat(nodes.get(0).application().read(new EntryName(MAP, "k0"))).isNotNull();
    }

    /** The seed decides which contact the new node dials first. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void newNodeIsNotSynchronizedByOneThatHasJustWokenFromAPause(long seed) {
        deployment = new Deployment(seed, false, false);
        List<DeployedNode> nodes = start(0, 2);
        write(nodes.get(0), MAP, "before", 1);
        deployment.pause(nodes.get(1));
        deployment.advance(30_000);
        write(nodes.get(0), MAP, "meanwhile", 1);
        deployment.slow(nodes.get(0), 50);

        deployment.resume(nodes.get(1));
        start(0, 1);

        assertThat(deployment.finish()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 2", "1, 9", "3, 9"})
    void nodesThatStartTogetherWaitForEntriesThatWereWrittenWithAClockAhead(int writers, int size) {
        List<DeployedNode> nodes =
                IntStream.range(0, size).mapToObj(i -> deployment.create(0, 0)).toList();
        for (DeployedNode writer : nodes.subList(0, writers)) {
            deployment.setClock(writer, Duration.ofHours(1));
            deployment.start(List.of(writer));
            deployment.awaitReady(List.of(writer));
            write(writer, MAP, writer + "-", 1);
            deployment.kill(writer);
            deployment.correctClock(writer);
        }

        deployment.start(nodes);
        nodes.forEach(node -> node.expected = Set.copyOf(deployment.record().changes()));
        deployment.awaitReady(nodes);

        assertThat(deployment.violations()).isEmpty();
    }

    /** The seed decides whether they dial each other first, and which of them then finds the third. */
    @Test
    void nodesThatStartTogetherGetTheEntriesOfOneThatWasAlone() {
        for (long seed = 0; seed < 100; seed++) {
            deployment = new Deployment(seed, false, false);
            write(start(0, 1).get(0), MAP, "k", 1);
            List<DeployedNode> two = List.of(deployment.create(0, 0), deployment.create(0, 0));

            deployment.start(two);
            deployment.awaitReady(two);

            assertThat(deployment.violations()).as("seed %d", seed).isEmpty();
        }
    }
}
