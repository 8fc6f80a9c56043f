package io.barrel.p2p.spring.boot.listener;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Compiles the manual's recipe for server-sent events, and runs it beside a stalled, an idle and a reading browser. */
@Tag("long")
@Tag("extended")
@ExtendWith(OutputCaptureExtension.class)
class ServerSentEventsRecipeTests {

    private static final Path PAGE = Path.of("../docs/how-to/sessions-and-server-sent-events.md");

    @TempDir
    Path directory;

    private URLClassLoader compile() throws IOException {
        String recipe = Pattern.compile("```java\\R(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(PAGE))
                .results()
                .map(block -> block.group(1))
                .filter(code -> code.contains("class News"))
                .findFirst()
                .orElseThrow();
        Path source = Files.writeString(directory.resolve("News.java"), recipe);
        String[] arguments = {"-proc:none", "-cp", System.getProperty("java.class.path"), source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader());
    }

    private static Iterator<String> browse(NodeApplication application) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(application.uri("/news"))
                .timeout(LONG_AWAIT_TIMEOUT)
                .build();
        HttpResponse<Stream<String>> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofLines());
        assertThat(response.statusCode()).as("before any event").isEqualTo(200);
        return response.body().filter(line -> line.startsWith("data:")).iterator();
    }

    /** Publishes more than the buffers and the queue of a browser hold. */
    private static void stall(Socket stalled, NodeApplication application, Iterator<String> reading)
            throws IOException {
        stalled.setReceiveBufferSize(4_096);
        stalled.connect(new InetSocketAddress("localhost", application.uri("/").getPort()));
        stalled.getOutputStream()
                .write("GET /news HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> stalled.getInputStream().available() > 0);

        for (int i = 0; i < 1_500; i++) {
            String text = i + "x".repeat(20_000);
            application.context.getBean(P2pTemplate.class).publish("news", text);
            assertThat(reading.next()).isEqualTo("data: " + text);
        }
    }

    @Test
    void writeTimeoutLetsTheShutdownCompleteBesideAStalledBrowser(CapturedOutput output) throws Exception {
        try (URLClassLoader loader = compile();
                Socket stalled = new Socket();
                NodeApplication application = NodeApplication.start(
                        WebApplicationType.SERVLET,
                        List.of(loader.loadClass("News")),
                        directory.resolve("data"),
                        "server.tomcat.connection-timeout=10s",
                        "server.tomcat.keep-alive-timeout=60s")) {
            stall(stalled, application, browse(application));

            application.context.close();

            assertThat(output).contains("Graceful shutdown complete");
        }
    }

    @Test
    void stalledBrowserDelaysNobodyAndAnOpenOneDelaysNoStop(CapturedOutput output) throws Exception {
        try (URLClassLoader loader = compile();
                NodeApplication application = NodeApplication.start(
                        WebApplicationType.SERVLET,
                        List.of(loader.loadClass("News")),
                        directory.resolve("data"),
                        // An emitter without a timeout of its own would end at once.
                        "spring.mvc.async.request-timeout=1ms")) {
            P2pTemplate cluster = application.context.getBean(P2pTemplate.class);
            Iterator<String> reading = browse(application);
            try (Socket stalled = new Socket()) {
                stall(stalled, application, reading);
                Iterator<String> later = browse(application);
                cluster.publish("news", "last");
                assertThat(List.of(reading.next(), later.next())).containsOnly("data: last");
            }

            application.context.close();

            assertThat(reading.hasNext()).isFalse();
            assertThat(output).contains("Graceful shutdown complete");
        }
    }
}
