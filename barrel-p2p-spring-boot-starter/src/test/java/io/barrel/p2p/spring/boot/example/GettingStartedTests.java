package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Does what docs/guide/02-getting-started.md says, with the text of the page itself. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class GettingStartedTests {

    private static final String PAGE = "guide/02-getting-started.md";
    private static final Pattern WRITING = Pattern.compile("Writing (\\S+), attempt 1");

    @Test
    void beansAreThoseThatAreCompiledHere() throws IOException {
        assertThat(Page.of(PAGE).blocks("java"))
                .endsWith(
                        "package com.example;\n\n" + Page.source("ClusterNews"),
                        "package com.example;\n\n" + Page.source("ReportJob"));
    }

    @Test
    void twoRunsFindEachOtherAndReportIt(@TempDir Path directory, CapturedOutput output)
            throws IOException, InterruptedException {
        List<String> commands = Page.of(PAGE).commands();
        try (NodeApplication one = run(directory, commands.get(2), ClusterNews.class)) {
            String otherName;
            try (NodeApplication other = run(directory, commands.get(3), ClusterNews.class)) {
                otherName = other.name().value();
                await().atMost(AWAIT_TIMEOUT).until(() -> one.sees(other) && other.sees(one));
                await().atMost(AWAIT_TIMEOUT)
                        .untilAsserted(() -> assertThat(output)
                                .contains(other.name() + " is here", one.name() + " is here")
                                .contains(other.name() + " says hello", one.name() + " says hello"));
                JsonNode shown =
                        new JsonMapper().readTree(Page.of(PAGE).blocks("json").get(0));
                Shell shell = new Shell(directory).host("localhost", one);
                // The round-trip time is there once it was measured.
                await().atMost(AWAIT_TIMEOUT)
                        .untilAsserted(() -> assertThat(keys(new JsonMapper().readTree(shell.run(commands.get(4)))))
                                .isEqualTo(keys(shown)));
            }
            await().atMost(AWAIT_TIMEOUT)
                    .untilAsserted(() -> assertThat(output).contains(otherName + " is gone: left"));
        }
    }

    /** A node of this process cannot be killed, so its stop interrupts the run. The project in src/it kills it. */
    @Test
    @Tag("extended")
    void otherNodeRepeatsTheRunOfANodeThatStops(@TempDir Path directory, CapturedOutput output) throws IOException {
        List<String> commands = Page.of(PAGE).commands();
        try (NodeApplication one = run(directory, commands.get(2), ReportJob.class);
                NodeApplication other = run(directory, commands.get(3), ReportJob.class)) {
            await().atMost(AWAIT_TIMEOUT).until(() -> one.sees(other) && other.sees(one));
            int before = output.getOut().length();
            await().atMost(AWAIT_TIMEOUT.plusSeconds(30))
                    .until(() -> WRITING.matcher(output.getOut()).find(before));
            Matcher writing = WRITING.matcher(output.getOut());
            assertThat(writing.find(before)).isTrue();
            String id = writing.group(1);
            String runner = await().atMost(AWAIT_TIMEOUT).until(() -> runner(one), name -> !name.isEmpty());

            (runner.equals(one.name().value()) ? one : other).close();

            await().atMost(AWAIT_TIMEOUT.plusSeconds(15))
                    .untilAsserted(() -> assertThat(output).contains("Finished " + id));
            assertThat(output.getOut()).containsOnlyOnce("Finished " + id);
            assertThat(output.getOut().lines())
                    .filteredOn(line -> line.contains("Writing " + id))
                    .hasSize(2);
        }
    }

    private static String runner(NodeApplication node) {
        return node.json("/p2p/schedules/report").path("runningAt").asString("");
    }

    /** As the command of the page does, but on any free port and in the directory of the test. */
    private static NodeApplication run(Path directory, String command, Class<?> bean) throws IOException {
        Matcher data = Pattern.compile("java -jar \\S+ --server\\.port=\\d+ --barrel\\.p2p\\.data-dir=(\\S+)")
                .matcher(command);
        assertThat(data.matches()).as(command).isTrue();
        Stream<String> ofThePage = properties().stream();
        Stream<String> ofTheTest = Stream.of("java.io.tmpdir=" + directory, "barrel.p2p.schedule.stop-timeout=1s");
        return NodeApplication.start(
                WebApplicationType.SERVLET,
                List.of(bean),
                directory.resolve(data.group(1)),
                Stream.concat(ofThePage, ofTheTest).toArray(String[]::new));
    }

    /** What the YAML of the page sets. */
    private static List<String> properties() throws IOException {
        List<String> properties = new ArrayList<>();
        for (String yaml : Page.of(PAGE).blocks("yaml")) {
            for (PropertySource<?> source :
                    new YamlPropertySourceLoader().load("page", new ByteArrayResource(yaml.getBytes(UTF_8)))) {
                for (String name : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
                    properties.add(name + "=" + source.getProperty(name));
                }
            }
        }
        assertThat(properties).hasSize(3).noneMatch(property -> property.contains("cookie"));
        return properties;
    }

    private static Set<String> keys(JsonNode json) {
        Set<String> keys = new TreeSet<>(json.propertyNames());
        json.path("active").path(0).propertyNames().forEach(name -> keys.add("active." + name));
        return keys;
    }
}
