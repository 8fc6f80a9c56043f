package io.barrel.p2p.spring.boot.problems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;
import org.yaml.snakeyaml.Yaml;

/**
 * Runs each application of {@code mistakes.yaml} twice. As it was written, it must be told the cause and the fix. With
 * that fix applied, it must work, and have no problem.
 */
@Tag("long")
@Tag("extended")
@ExtendWith(OutputCaptureExtension.class)
class MistakesTests {

    private static final String IMPORTS = Stream.of(
                    "com.fasterxml.jackson.annotation",
                    "io.barrel.p2p",
                    "io.barrel.p2p.leader",
                    "io.barrel.p2p.schedule",
                    "io.barrel.p2p.security",
                    "io.barrel.p2p.spring.boot.cache",
                    "io.barrel.p2p.spring.boot.leader",
                    "io.barrel.p2p.spring.boot.listener",
                    "io.barrel.p2p.spring.boot.messaging",
                    "io.barrel.p2p.spring.boot.schedule",
                    "io.barrel.p2p.spring.boot.service",
                    "java.time",
                    "java.util",
                    "java.util.concurrent",
                    "org.springframework.cache",
                    "org.springframework.cache.annotation",
                    "org.springframework.context.annotation",
                    "org.springframework.scheduling.annotation")
            .map("import %s.*;"::formatted)
            .collect(Collectors.joining());

    private static final String SOURCE = """
            package %s;
            %s
            import org.springframework.stereotype.Component;
            @Configuration(proxyBeanMethods = false) %s
            public class App extends io.barrel.p2p.spring.boot.problems.Newcomer {
                %s
                public boolean works() throws Exception { return %s; }
            }
            """;

    /** Some problems have a grace period. */
    private static final Duration ATTENTION = Duration.ofSeconds(90);

    private static final List<Mistake> MISTAKES = read();

    @TempDir
    static Path classes;

    private static URLClassLoader loader;

    @TempDir
    Path directory;

    /** @param fixed whether the replacements of its fix are applied */
    record Mistake(int number, Map<String, Object> row, boolean fixed) {

        Mistake withFix() {
            return new Mistake(number, row, true);
        }

        String text(String key, String absent) {
            String text = String.valueOf(row.getOrDefault(key, absent));
            for (Map.Entry<?, ?> edit : (fixed ? (Map<?, ?>) row.get("fix") : Map.of()).entrySet()) {
                text = text.replace(edit.getKey().toString(), edit.getValue().toString());
            }
            return text;
        }

        String[] lines(String key) {
            return text(key, "").lines().toArray(String[]::new);
        }

        String packageName() {
            return (fixed ? "right" : "wrong") + number;
        }

        @Override
        public String toString() {
            return String.valueOf(row.get("mistake"));
        }
    }

    private static List<Mistake> read() {
        try (InputStream in = MistakesTests.class.getResourceAsStream("mistakes.yaml")) {
            List<Map<String, Object>> rows = new Yaml().load(in);
            return IntStream.range(0, rows.size())
                    .mapToObj(number -> new Mistake(number, rows.get(number), false))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** {@code -Dmistakes} selects some by a regular expression. */
    static Stream<Mistake> mistakes() {
        return MISTAKES.stream().filter(mistake -> mistake.toString().matches(System.getProperty("mistakes", ".*")));
    }

    @BeforeAll
    static void compile() throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-parameters", "-cp", System.getProperty("java.class.path"), "-d", classes + ""));
        for (Mistake mistake :
                mistakes().flatMap(one -> Stream.of(one, one.withFix())).toList()) {
            Path file = Files.createDirectory(classes.resolve(mistake.packageName()))
                    .resolve("App.java");
            Files.writeString(
                    file,
                    SOURCE.formatted(
                            mistake.packageName(),
                            IMPORTS,
                            mistake.text("annotations", ""),
                            mistake.text("code", ""),
                            mistake.text("works", "!seen.isEmpty()")));
            arguments.add(file.toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();
        loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, MistakesTests.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        loader.close();
    }

    @Test
    void sixtyMistakesAndThirtyFromPublicReports() {
        assertThat(MISTAKES).hasSizeGreaterThanOrEqualTo(60);
        assertThat(MISTAKES)
                .filteredOn(mistake -> mistake.row().containsKey("source"))
                .hasSizeGreaterThanOrEqualTo(30);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void isNamedWithAFixThatWorks(Mistake mistake, CapturedOutput output) throws Exception {
        ClassLoader former = ClassUtils.overrideThreadContextClassLoader(loader);
        try {
            String told = failureAndProblems(mistake) + output;
            assertThat(told).contains((String) mistake.row().get("cause"), (String)
                    mistake.row().get("advice"));
            assertWorks(mistake.withFix());
        } finally {
            Thread.currentThread().setContextClassLoader(former);
        }
    }

    private String failureAndProblems(Mistake mistake) throws Exception {
        try (VirtualCluster cluster = new VirtualCluster(directory.resolve("wrong"))) {
            Instance instance;
            try {
                instance = startAndUse(cluster, mistake);
            } catch (RuntimeException failure) {
                return failure + "\n" + NestedExceptionUtils.getMostSpecificCause(failure) + "\n";
            }
            cluster.advance(ATTENTION);
            return instance.problems().stream().map(problem -> problem + "\n").collect(Collectors.joining());
        }
    }

    private void assertWorks(Mistake fixed) throws Exception {
        try (VirtualCluster cluster = new VirtualCluster(directory.resolve("right"))) {
            Instance instance = startAndUse(cluster, fixed);
            cluster.advance(ATTENTION);
            // Spring's own scheduler runs in real time.
            await().pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofSeconds(30))
                    .until(instance.bean(Newcomer.class)::works);
            assertThat(instance.problems()).isEmpty();
        }
    }

    private static Instance startAndUse(VirtualCluster cluster, Mistake mistake) throws Exception {
        Newcomer.seen.clear();
        Class<?> application = loader.loadClass(mistake.packageName() + ".App");
        if (mistake.row().containsKey("peer")) {
            cluster.add("peer").sources(application).start(mistake.lines("peer"));
        }
        Instance instance = cluster.add("newcomer").sources(application);
        if (Objects.equals(mistake.text("database", ""), "true")) {
            instance.database(cluster.newDatabase());
        }
        Map<String, Object> variables = new HashMap<>();
        Stream.of(mistake.lines("variables"))
                .map(line -> line.split("=", 2))
                .forEach(pair -> variables.put(pair[0], pair[1]));
        instance.beans(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("variables-systemEnvironment", variables)))
                .start(mistake.lines("properties"));
        Newcomer.context = instance.context();
        cluster.advance(Duration.ofSeconds(5));
        cluster.join(instance.bean(Newcomer.class).use());
        return instance;
    }
}
