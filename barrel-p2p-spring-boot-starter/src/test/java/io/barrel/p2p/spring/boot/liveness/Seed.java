package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.error.NodeStartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/**
 * The result of one seed: a first rollout, and one or two incidents with their repairs.
 *
 * @param recoveries the time from the repair of each incident until all pods were ready
 * @param failure null if the seed has passed
 */
record Seed(
        Map<Incident, Duration> recoveries,
        long acknowledged,
        long givenUp,
        List<String> story,
        @Nullable String failure) {

    /** Nodes wait for the disk with every pin, so their directories are in memory where that is possible. */
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    /** Plays a seed, and passes each line of its story to the listener as it happens. */
    static Seed play(long seed, Situation situation, Consumer<String> listener) {
        try {
            Path directory = Files.createTempDirectory(
                    Files.isWritable(SHARED_MEMORY) ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir")),
                    "barrel-p2p-liveness");
            SplittableRandom random = new SplittableRandom(seed);
            try (Cluster cluster =
                    new Cluster(situation.adapt(Setup.draw(random)), random.split(), directory, listener)) {
                return play(cluster, situation, random);
            } finally {
                FileSystemUtils.deleteRecursively(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Seed play(Cluster cluster, Situation situation, SplittableRandom random) {
        Setup setup = cluster.setup;
        List<Incident> possible = Stream.of(Incident.values())
                .filter(incident -> setup.database() || !incident.needsDatabase())
                .toList();
        Operator operator = new Operator(cluster, random.split());
        Map<Incident, Duration> recoveries = new EnumMap<>(Incident.class);
        String stage = situation.name();
        String failure = null;
        try {
            operator.install(situation);
            for (int left = random.nextInt(4) == 0 ? 2 : 1; left > 0 && situation.allowsIncidents(); left--) {
                Incident incident = possible.get(random.nextInt(possible.size()));
                stage = incident.name();
                recoveries.merge(incident, operator.play(incident), Seed::longer);
                if (incident == Incident.ROTATED_PASSWORD) {
                    // A member without its database may have stayed, and the other repairs do not expect one.
                    break;
                }
            }
        } catch (Story.Failed | NodeStartException e) {
            cluster.kubelet.describe();
            failure = stage + " in " + setup + ": " + e.getMessage();
        }
        Ledger ledger = cluster.application.ledger;
        return new Seed(recoveries, ledger.acknowledged(), ledger.givenUp(), cluster.story.lines(), failure);
    }

    static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }
}
