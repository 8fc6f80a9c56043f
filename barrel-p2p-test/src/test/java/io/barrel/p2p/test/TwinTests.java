package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.test.TwinScenario.Instance;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.Seeds;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two live processes with one identity, and restarts that must not be taken for that. */
@Tag("long")
@Tag("seeds")
class TwinTests {

    @Test
    void laterStartWinsAcrossPausesAndTheEarlierOneReturnsWhenItIsGone() {
        play(10, cluster -> {
            Instance disk = cluster.original();
            Instance earlier = disk.copy(cluster.newAddress()).start();
            // Sometimes both start before the timestamps that the disk has reserved.
            cluster.run(2, 12);
            Instance later = disk.copy(cluster.newAddress()).start();
            cluster.run(3, 6);
            for (int pauses = cluster.random.nextInt(4); pauses > 0; pauses--) {
                (cluster.random.nextInt(4) == 0 ? earlier : later).pause(1, 15);
                cluster.run(0, 5);
            }
            cluster.run(10, 10);
            cluster.check(later, earlier);

            later.killOrStop();
            cluster.run(20, 20);
            cluster.check(earlier);
        });
    }

    @Test
    void oneOfTwoStartsInTheSameMillisecondWins() {
        play(3, cluster -> {
            Instance disk = cluster.original();
            Instance one = disk.copy(cluster.newAddress()).start();
            Instance other = disk.copy(cluster.newAddress());
            other.host.clockAhead(Duration.ofNanos(1_000L * cluster.random.nextInt(1, 1_000)));
            other.start();
            cluster.run(45, 45);

            Instance winner = cluster.listed();
            cluster.check(winner, winner.equals(one) ? other : one);
        });
    }

    @Test
    void restartIsNoTwinWhateverItsClockDiskAndAddress() {
        play(13, cluster -> {
            Instance backup = cluster.original();
            Instance former = backup.copy(cluster.newAddress()).start();
            cluster.run(5, 10);
            cluster.check(former);
            former.killOrStop();
            cluster.run(0, 3);
            PeerAddress address = cluster.random.nextBoolean() ? former.host.address() : cluster.newAddress();
            Instance next = switch (cluster.random.nextInt(3)) {
                case 0 -> former.copy(address);
                case 1 -> backup.copy(address);
                default -> former.namesake(address);
            };
            next.host.clockAhead(Duration.ofSeconds(-cluster.random.nextInt(28)));
            next.start();
            cluster.run(35, 35);

            assertThat(next.record).isSubsetOf("write", "tick", "lead");
            cluster.check(next);
        });
    }

    @Test
    void successorIsNotDisturbedByAProcessThatIsStillStopping() {
        play(3, cluster -> {
            Instance former = cluster.original().copy(cluster.newAddress()).start();
            cluster.run(5, 10);
            Instance next = former.copy(cluster.newAddress()).start();
            cluster.run(0, cluster.random.nextInt(2));
            former.p2p.stop();
            cluster.run(10, 10);

            assertThat(next.record).isSubsetOf("write", "tick", "lead");
            cluster.check(next);
        });
    }

    @Test
    void writesOfTheLoserCanBeExportedAtOnce() {
        play(3, cluster -> {
            Instance disk = cluster.original();
            Instance earlier = disk.copy(cluster.newAddress()).start();
            cluster.run(5, 5);
            disk.copy(cluster.newAddress()).start();
            earlier.pause(1, 10);
            cluster.run(5, 5);

            cluster.rescueWrites(earlier);
        });
    }

    @Test
    void loserGoesOnAloneWhenNoMemberAnswers() {
        play(2, cluster -> {
            Instance disk = cluster.original();
            Instance earlier = disk.copy(cluster.newAddress()).start();
            cluster.run(5, 5);
            Instance later = disk.copy(cluster.newAddress()).start();
            cluster.run(10, 10);
            cluster.check(later, earlier);

            int killed = cluster.killMembers();
            later.kill();
            cluster.run(120, 120);
            earlier.record.clear();
            cluster.run(5, 5);

            assertThat(earlier.record).contains("write");
            // A node that has lost several members without a link to them is isolated, and takes no work.
            assertThat(earlier.record.contains("tick")).isEqualTo(killed == 1);
        });
    }

    private static void play(int seedsInCi, Consumer<TwinScenario> story) {
        Long only = Long.getLong("sim.seed");
        long from = only != null ? only : Long.getLong("sim.from", 0);
        Map<Long, String> failures = new TreeMap<>();
        for (long seed = from; seed < from + (only != null ? 1 : Seeds.count(seedsInCi)); seed++) {
            try (TwinScenario cluster = new TwinScenario(seed)) {
                story.accept(cluster);
            } catch (AssertionError e) {
                failures.put(seed, String.valueOf(e.getMessage()).replaceAll("\\s+", " ") + "\n");
            }
        }
        assertThat(failures).as("failures by -Dsim.seed").isEmpty();
    }
}
