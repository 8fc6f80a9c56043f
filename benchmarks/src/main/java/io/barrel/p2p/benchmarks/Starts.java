package io.barrel.p2p.benchmarks;

import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures the start of a {@link WebApplication} without the starter and with it, in turn (benchmarks/README.md). */
public final class Starts {

    private static final List<Figure> FIGURES =
            List.of(new Figure("Until the application runs", "ms"), new Figure("Processor time until then", "ms"));

    /** In the paths of the starter and of what it brings. */
    private static final List<String> BROUGHT = List.of(
            "barrel-p2p-spring-boot-starter", "barrel-p2p-core", "netty-", "bouncycastle", "protobuf-", "sqlite-");

    private Starts() {}

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Settings settings = Settings.ofSystem();
        Path output = settings.output().resolveSibling("start.md");
        Files.createDirectories(output.toAbsolutePath().getParent());
        Files.writeString(
                output,
                Pair.heading(settings.rounds() + " starts of each")
                        + Comparison.table(run(settings), "Without the starter", "With it"));
        System.out.println(Files.readString(output));
    }

    /** The first start of each does not count: in it, the node makes its keys. */
    static List<Comparison> run(Settings settings) throws IOException, InterruptedException {
        String all = System.getProperty("java.class.path");
        String plain = Stream.of(all.split(File.pathSeparator, -1))
                .filter(entry -> BROUGHT.stream().noneMatch(entry::contains))
                .collect(Collectors.joining(File.pathSeparator));
        try (WorkDirectory work = WorkDirectory.create()) {
            Path log = settings.output().resolveSibling("start.log");
            return Comparison.measure(
                    FIGURES, time -> start(plain, work.path(), log), time -> start(all, work.path(), log), settings);
        }
    }

    private static double[] start(String classPath, Path directory, Path log) throws InterruptedException {
        ProcessBuilder builder = Jvm.of(
                        WebApplication.class,
                        classPath,
                        List.of(),
                        List.of("--barrel.p2p.bind-address=127.0.0.1", "--barrel.p2p.data-dir=" + directory))
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
        try {
            Process process = builder.start();
            try {
                String line = process.inputReader(StandardCharsets.UTF_8).readLine();
                if (line == null) {
                    throw new IllegalStateException("The application did not start; see " + log);
                }
                return Stream.of(line.split(" ", -1))
                        .mapToDouble(Double::parseDouble)
                        .toArray();
            } finally {
                process.destroyForcibly().waitFor();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
