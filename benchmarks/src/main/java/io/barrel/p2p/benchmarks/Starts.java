package io.barrel.p2p.benchmarks;

import io.barrel.p2p.benchmarks.Workload.Figure;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Measures the start of a {@link WebApplication} without the starter and with it, in turn (benchmarks/README.md). */
public final class Starts {

    /** In the paths of the starter and of what it brings. */
    private static final List<String> BROUGHT =
            List.of("barrel-p2p-spring-boot-starter", "barrel-p2p-core", "netty-", "sqlite-", "hash4j");

    private Starts() {}

    /** Measures with the settings of the system properties, and prints the results. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Settings settings = Settings.ofSystem();
        Path output = settings.output().resolveSibling("start.md");
        Files.createDirectories(output.toAbsolutePath().getParent());
        List<Comparison> results = new ArrayList<>(run(settings, false));
        results.addAll(run(settings, true));
        Files.writeString(output, Pair.heading(settings.rounds() + " starts of each") + table(results));
        System.out.println(Files.readString(output));
    }

    /** What the starter adds is the median of the differences within a round, because the speed of a machine drifts. */
    static String table(List<Comparison> results) {
        StringBuilder table =
                new StringBuilder("| What | Unit | Without the starter | With it | Added |\n|---|---|---|---|---|\n");
        for (Comparison result : results) {
            table.append("| %s | %s | %s | %s | %s |\n"
                    .formatted(
                            result.figure().what(),
                            result.figure().unit(),
                            Comparison.cell(result.first()),
                            Comparison.cell(result.second()),
                            Comparison.cell(result.differences())));
        }
        return table.toString();
    }

    /**
     * The first start of each does not count: in it, the node makes its keys.
     *
     * @param archived whether the classes come from an archive: the AOT cache from JDK 25 on, and otherwise CDS
     */
    static List<Comparison> run(Settings settings, boolean archived) throws IOException, InterruptedException {
        List<String> all = List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
        List<String> plain = all.stream()
                .filter(entry -> BROUGHT.stream().noneMatch(entry::contains))
                .toList();
        String how = archived ? ", with an archive of classes" : "";
        List<Figure> figures = List.of(
                new Figure("Until the application runs" + how, "ms"), new Figure("CPU time until then" + how, "ms"));
        try (WorkDirectory work = WorkDirectory.create()) {
            Path log = settings.output().resolveSibling("start.log");
            ProcessBuilder without = command(plain, work.path().resolve("without"), log, archived);
            ProcessBuilder with = command(all, work.path().resolve("with"), log, archived);
            List<Comparison> results =
                    Comparison.measure(figures, time -> start(without, log), time -> start(with, log), settings);
            if (!Files.exists(work.path().resolve("with/data"))
                    || Files.exists(work.path().resolve("without/data"))) {
                throw new IllegalStateException("Only the application with the starter must run a node; see " + log);
            }
            return results;
        }
    }

    private static ProcessBuilder command(List<String> classPath, Path directory, Path log, boolean archived)
            throws IOException, InterruptedException {
        if (!archived) {
            return command(classPath, directory, log, List.of());
        }
        List<String> jars = jars(classPath, Files.createDirectories(directory));
        Path archive = directory.resolve("classes.archive");
        boolean aot = Runtime.version().feature() >= 25;
        // The training run of Spring Boot's manual.
        List<String> training = List.of(
                (aot ? "-XX:AOTCacheOutput=" : "-XX:ArchiveClassesAtExit=") + archive,
                "-Dspring.context.exit=onRefresh");
        command(jars, directory, log, training)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
        // With these options, a JVM that cannot use the archive does not start.
        List<String> options = aot
                ? List.of("-XX:AOTMode=on", "-XX:AOTCache=" + archive)
                : List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive);
        return command(jars, directory, log, options);
    }

    private static ProcessBuilder command(List<String> classPath, Path directory, Path log, List<String> options) {
        List<String> arguments =
                List.of("--barrel.p2p.bind-address=127.0.0.1", "--barrel.p2p.data-dir=" + directory.resolve("data"));
        return Jvm.of(WebApplication.class, String.join(File.pathSeparator, classPath), options, arguments)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    }

    /** The same class path with a jar in place of each directory, because the JVM archives no classes from those. */
    private static List<String> jars(List<String> classPath, Path directory) throws IOException {
        ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
        List<String> jars = new ArrayList<>();
        for (String entry : classPath) {
            boolean packed = !Files.isDirectory(Path.of(entry));
            String jar =
                    packed ? entry : directory.resolve(jars.size() + ".jar").toString();
            if (!packed && tool.run(System.out, System.err, "cf", jar, "-C", entry, ".") != 0) {
                throw new IOException("No jar could be made of " + entry);
            }
            jars.add(jar);
        }
        return jars;
    }

    private static double[] start(ProcessBuilder builder, Path log) throws InterruptedException {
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
