package io.barrel.p2p.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.testsupport.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Fuzzes the targets; CONTRIBUTING.md says how to do it for longer, and what to do about a finding. */
class FuzzIT {

    private static final String LONG = "fuzz.seconds";
    private static final int SECONDS = Integer.getInteger(LONG, 0);
    private static final int INPUTS = Seeds.count(800);
    private static final String ONLY = System.getProperty("fuzz.target", "");

    private static final Path WORK = Path.of("target", "fuzz").toAbsolutePath();

    /** It takes the same inputs each time, so that no build fails for what it did not change. */
    @Test
    @DisabledIfSystemProperty(named = LONG, matches = ".*")
    @Tag("seeds")
    void allTargetsTogetherFindNothing() throws Exception {
        FuzzTarget any = FuzzTarget.of(AnyTarget.class).get(0);
        FuzzProcess process = FuzzProcess.forInputs(WORK.resolve("all"), INPUTS, 1);

        FuzzResult result = process.run(any);

        assertThat(result.isGood())
                .as("%s; logs and findings are in %s", result.verdict(), WORK)
                .isTrue();
        String logs = Files.readString(process.log(any));
        assertThat(FuzzTarget.all())
                .allSatisfy(target -> assertThat(logs).contains(AnyTarget.REACHED + target + System.lineSeparator()));
    }

    @Test
    @EnabledIfSystemProperty(named = LONG, matches = ".*")
    void eachTargetFindsNothing() throws Exception {
        List<FuzzTarget> targets = FuzzTarget.all().stream()
                .filter(target -> target.toString().contains(ONLY))
                .toList();
        assertThat(targets).as("targets named like '%s'", ONLY).isNotEmpty();
        long seed = Long.getLong("fuzz.seed", 1 + new Random().nextInt(1_000_000));
        FuzzProcess processes = FuzzProcess.forSeconds(WORK, SECONDS, seed);
        List<FuzzResult> results = run(targets.stream()
                .<Callable<FuzzResult>>map(target -> () -> processes.run(target))
                .toList());
        StringBuilder table = new StringBuilder("Fuzzed for " + SECONDS + " s each, seed " + seed + "\n\n")
                .append("| Target | Executions | Per second | Edges | Findings |\n|---|---:|---:|---:|---|\n");
        results.forEach(result -> table.append(result.row()).append('\n'));
        System.out.println(table);
        assertThat(results)
                .as("logs and findings are in %s", WORK)
                .allSatisfy(result -> assertThat(result.isGood())
                        .as("%s: %s", result.target(), result.verdict())
                        .isTrue());
    }

    /** As many at once as there are processors. */
    private static List<FuzzResult> run(List<Callable<FuzzResult>> tasks)
            throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            List<FuzzResult> results = new ArrayList<>();
            for (Future<FuzzResult> future : pool.invokeAll(tasks)) {
                results.add(future.get());
            }
            return results;
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    void defectIsFoundAndCounted(@TempDir Path work) throws InterruptedException {
        FuzzProcess processes = FuzzProcess.forSeconds(work, 120, 1);
        FuzzResult result = processes.run(FuzzTarget.of(Defective.class).get(0));

        assertThat(result.isGood()).isFalse();
        assertThat(result.finding()).contains("IllegalStateException");
        assertThat(work.resolve("findings/Defective.breaksOnItsWord")).isDirectoryContaining("glob:**crash-*");
    }
}
