package io.barrel.p2p.sample.deploy;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.Driver;
import org.springframework.util.FileSystemUtils;

/**
 * Runs the scripts in {@code src/test/kubernetes/scenarios}. Each applies the manifests to a real Kubernetes control
 * plane of its own, once for each variant that it lists. {@code -Dkubernetes.scenario} is a regular expression for
 * names such as {@code blocked-udp/volumes}, and {@code -Dkubernetes.parallel} says how many run side by side.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "each pod has a network namespace of its own")
@Tag("pre-release")
class ControlPlaneIT {

    private static final Path RIG = Path.of("src/test/kubernetes").toAbsolutePath();
    private static final Path LOGS = Path.of("target/it-logs/ControlPlaneIT").toAbsolutePath();
    private static final List<String> KUBERNETES =
            List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl", "coredns");
    private static final List<String> TOOLS =
            List.of("unshare", "setpriv", "ip", "nft", "python3", "jq", "curl", "openssl");
    private static final String VARIANTS = "# Variants: ";

    /** Each step of a scenario has a shorter limit of its own. */
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private final ExecutorService runners = Executors.newFixedThreadPool(Integer.getInteger("kubernetes.parallel", 2));

    @TempDir
    private Path image;

    @AfterEach
    void end() {
        runners.shutdownNow();
    }

    @TestFactory
    List<DynamicTest> scenarios() throws IOException, URISyntaxException {
        KUBERNETES.forEach(Command::assumeInstalled);
        TOOLS.forEach(Command::assumeInstalled);
        Command.Result namespaces =
                Command.of("unshare", "--net", "--mount", "true").run();
        assumeTrue(namespaces.code() == 0, () -> "Network namespaces need root: " + namespaces.output());
        List<String> names = names();
        assertThat(names).as("the scenarios that kubernetes.scenario matches").isNotEmpty();

        URL driver = Driver.class.getProtectionDomain().getCodeSource().getLocation();
        script("build-image.sh")
                .args(requireNonNull(System.getProperty("sample.jar")))
                .args(Path.of(driver.toURI()).toString(), image.toString())
                .succeed();

        List<DynamicTest> tests = new ArrayList<>();
        for (String name : names) {
            Future<String> steps = runners.submit(() -> run(name));
            tests.add(dynamicTest(name, () -> report(name, steps)));
        }
        return tests;
    }

    /** Waits for the scenario, and rethrows its failure or its reason to be skipped. */
    private static void report(String name, Future<String> steps) throws Throwable {
        try {
            System.out.println(name + "\n" + steps.get());
        } catch (ExecutionException e) {
            throw requireNonNull(e.getCause());
        }
    }

    private static List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(RIG.resolve("scenarios"))) {
            return files.flatMap(ControlPlaneIT::variants)
                    .filter(name -> name.matches(System.getProperty("kubernetes.scenario", ".*")))
                    .sorted()
                    .toList();
        }
    }

    private static Stream<String> variants(Path script) {
        String scenario = script.getFileName().toString().replace(".sh", "");
        String variants = DeployFiles.text(script)
                .lines()
                .filter(line -> line.startsWith(VARIANTS))
                .findFirst()
                .orElseThrow(() -> new AssertionError(script + " lists no variants"));
        return Stream.of(variants.substring(VARIANTS.length()).split(" ")).map(variant -> scenario + "/" + variant);
    }

    /** Returns the steps that the scenario has reported, or fails with them. */
    private String run(String name) throws IOException {
        Path logs = LOGS.resolve(name);
        FileSystemUtils.deleteRecursively(logs);
        int slash = name.indexOf('/');
        Command command = script("scenarios/" + name.substring(0, slash) + ".sh")
                .environment("VARIANT", name.substring(slash + 1))
                .environment("IMAGE", image.toString())
                .environment("LOGS", logs.toString());
        if (name.contains("database") || name.startsWith("cut-off/")) {
            command.environment("PATH", System.getenv("PATH") + File.pathSeparator + postgresql());
        }
        try (ChildProcess scenario = command.start(logs.resolve("scenario.log"))) {
            assertThat(scenario.awaitExit(LIMIT))
                    .withFailMessage(() -> name + " failed, see " + logs + "\n" + scenario.output())
                    .isZero();
            return scenario.output();
        }
    }

    /** Finds the directory of PostgreSQL's programs, which Debian keeps off the PATH, or skips the scenario. */
    private static File postgresql() {
        Stream<File> debian = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                .flatMap(Stream::of)
                .map(version -> new File(version, "bin"));
        return Stream.concat(Command.searchPath(), debian)
                .filter(directory -> new File(directory, "initdb").canExecute())
                .findFirst()
                .orElseGet(() -> abort("PostgreSQL is needed"));
    }

    private static Command script(String path) {
        return Command.of("bash", RIG.resolve(path).toString())
                .environment("JAVA_HOME", System.getProperty("java.home"));
    }
}
