package io.barrel.p2p.fuzz;

import com.code_intelligence.jazzer.Jazzer;
import io.barrel.testsupport.ChildProcess;
import io.barrel.testsupport.Command;
import io.barrel.testsupport.Timeouts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fuzzes one target after the other, each in a process of its own: there is one fuzzer to a process. */
final class FuzzProcess {

    /** No input gets past a signature by its coverage, so instrumenting this would only slow a target down. */
    private static final String CRYPTOGRAPHY = "io.barrel.p2p.internal.shaded.bouncycastle.**";

    /** Jazzer's guards against injections, such as of SQL, of which there are none here: they double the start time. */
    private static final String SANITIZERS = Stream.of(
                    "BigDecimal",
                    "ClojureLangHooks",
                    "Deserialization",
                    "ExpressionLanguageInjection",
                    "FilePathTraversal",
                    "LdapInjection",
                    "NamingContextLookup",
                    "OsCommandInjection",
                    "ReflectiveCall",
                    "RegexInjection",
                    "RegexRoadblocks",
                    "ScriptEngineInjection",
                    "ServerSideRequestForgery",
                    "SqlInjection",
                    "TemplateInjection",
                    "UnsafeSanitizer",
                    "XPathInjection",
                    "XmlParserSsrfGuidance")
            .map(name -> "com.code_intelligence.jazzer.sanitizers." + name)
            .collect(Collectors.joining(":"));

    private static final int FIRST_LENGTH = 200;

    private final Path work;
    private final List<String> limits;
    private final int seconds;
    private final long seed;

    private FuzzProcess(Path work, List<String> limits, int seconds, long seed) {
        this.work = work;
        this.limits = limits;
        this.seconds = seconds;
        this.seed = seed;
    }

    /**
     * Fuzzes each target for that long.
     *
     * @param work keeps logs, and what was found to be interesting
     */
    static FuzzProcess forSeconds(Path work, int seconds, long seed) {
        return new FuzzProcess(work, List.of("-max_total_time=" + seconds), seconds, seed);
    }

    /** Calls each target that often, with the same inputs in each run. */
    static FuzzProcess forInputs(Path work, int inputs, long seed) {
        return new FuzzProcess(work, List.of("-runs=" + inputs), 0, seed);
    }

    Path log(FuzzTarget target) {
        return work.resolve("logs").resolve(target + ".log");
    }

    FuzzResult run(FuzzTarget target) {
        try {
            Path corpus = Files.createDirectories(work.resolve("corpus").resolve(target.toString()));
            Path found = Files.createDirectories(work.resolve("findings").resolve(target.toString()));
            if (seconds == 0) {
                writeFirstInputs(corpus);
            }
            try (ChildProcess process = command(target, corpus, found).start(log(target))) {
                int code = process.awaitExit(Timeouts.PROCESS_TIMEOUT.plusSeconds(seconds));
                return FuzzResult.of(target, code, process.output());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the process of " + target + " does not start", e);
        }
    }

    /**
     * For each choice of {@link AnyTarget}, which is the last byte. They are long, as the fuzzer makes none that is
     * longer than those it is given.
     */
    private void writeFirstInputs(Path corpus) throws IOException {
        Random random = new Random(seed);
        for (int choice = 0; choice < FuzzTarget.all().size(); choice++) {
            byte[] first = new byte[FIRST_LENGTH];
            random.nextBytes(first);
            first[FIRST_LENGTH - 1] = (byte) choice;
            Files.write(corpus.resolve("first-" + choice), first);
        }
    }

    private Command command(FuzzTarget target, Path corpus, Path found) {
        Command command = Command.java(
                // An array as long as somebody announces does not fit.
                "-Xmx512m", "-XX:+UseSerialGC", "-XX:+EnableDynamicAgentLoading", "-Djdk.attach.allowAttachSelf=true");
        if (seconds == 0) {
            // So short a run gains nothing from the compiler that takes its time.
            command.args("-XX:TieredStopAtLevel=1");
        }
        command.args(
                Jazzer.class.getName(),
                "--target_class=" + target.type().getName(),
                "--target_method=" + target.method(),
                "--instrumentation_includes=io.barrel.p2p.**",
                "--custom_hook_includes=io.barrel.p2p.**",
                "--instrumentation_excludes=" + CRYPTOGRAPHY,
                "--custom_hook_excludes=" + CRYPTOGRAPHY,
                "--disabled_hooks=" + SANITIZERS,
                "--reproducer_path=" + found,
                "-artifact_prefix=" + found + "/",
                // The first input of a target also has its classes instrumented, which are a whole node for some.
                "-timeout=60",
                "-seed=" + seed,
                "-print_final_stats=1",
                corpus.toString());
        return command.args(limits);
    }
}
