package io.barrel.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.barrel.p2p.security.Cookie;
import io.barrel.testsupport.LogCapture;
import io.barrel.testsupport.node.PatientNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a node logs during a rolling restart of five, and when it finds no contact: all that matters, on one screen. */
@Tag("long")
@Tag("extended")
class LifecycleLogTests extends LocalNodesTest {

    private static final int SCREEN = 40;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
    private static final UnaryOperator<BarrelP2pConfig.Builder> SECRET = builder ->
            builder.auth(PatientNodes.auth().cookie(Cookie.of("of these tests")).build());

    @AutoClose
    private final LogCapture logged = new LogCapture("io.barrel.p2p");

    @Test
    void startAndStopLogsFitAScreen() throws IOException {
        LocalNode isolated = new LocalNode(
                base, "lonely", SECRET.andThen(builder -> builder.contactNodes(List.of("127.0.0.1:9")))::apply);
        try (isolated) {
            isolated.start();
            start(5, SECRET);
            LocalNode watched = nodes.get(0);
            int port = port(watched);
            awaitLine(watched, port, "has 5 members");
            assertThat(keep("start", watched, port)).hasSizeLessThan(SCREEN / 2);

            for (LocalNode node : nodes.subList(1, nodes.size())) {
                node.close();
                awaitLine(watched, port, node.name + " left: ");
                node.start();
                awaitLine(watched, port, node.name + " came back: ");
            }
            assertThat(keep("rolling-restart", watched, port))
                    .hasSizeLessThan(SCREEN)
                    .noneMatch(line -> line.contains(" WARN "));

            int unresponsivePort = port(isolated);
            awaitLine(isolated, unresponsivePort, "127.0.0.1:9");
            assertThat(keep("nobody-found", isolated, unresponsivePort)).hasSizeLessThan(SCREEN / 2);
        }
    }

    private void awaitLine(LocalNode node, int port, String part) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> lines(node, port).stream().anyMatch(line -> line.contains(part)));
    }

    private static int port(LocalNode node) {
        return node.p2p.node().orElseThrow().self().address().port();
    }

    /** Those of a node's threads, and those that name it. */
    private List<String> lines(LocalNode node, int port) {
        return logged.events().stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.INFO))
                .filter(event -> event.getThreadName().startsWith("barrel-p2p-" + port)
                        || (event.getKeyValuePairs() != null
                                && event.getKeyValuePairs().stream()
                                        .anyMatch(pair -> pair.key.equals("node") && pair.value.equals(node.name))))
                .map(LifecycleLogTests::line)
                .toList();
    }

    private List<String> keep(String name, LocalNode node, int port) throws IOException {
        List<String> lines = lines(node, port);
        Path directory = Files.createDirectories(Path.of("target", "logs"));
        Files.write(directory.resolve(name + ".txt"), lines);
        return lines;
    }

    private static String line(ILoggingEvent event) {
        String logger = event.getLoggerName();
        return "%s %-5s %s : %s"
                .formatted(
                        TIME.format(Instant.ofEpochMilli(event.getTimeStamp()).atOffset(ZoneOffset.UTC)),
                        event.getLevel(),
                        logger.substring(logger.lastIndexOf('.') + 1),
                        event.getFormattedMessage());
    }
}
