package io.barrel.p2p.spring.boot.payloads;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Compiles generated members into the class {@code shop.App}, beside the types that all of them may use. */
final class GeneratedSource {

    private static final String IMPORTS = Stream.of(
                    "com.fasterxml.jackson.annotation",
                    "java.math",
                    "java.time",
                    "java.util",
                    "java.util.concurrent",
                    "java.util.concurrent.atomic")
            .map("import %s.*;"::formatted)
            .collect(Collectors.joining());

    private static final String TEMPLATE = """
            package shop;
            IMPORTS
            import io.barrel.p2p.spring.boot.listener.P2pListener;
            import io.barrel.p2p.spring.boot.messaging.P2pHandler;
            import io.barrel.p2p.spring.boot.schedule.ReminderListener;
            import io.barrel.p2p.spring.boot.service.P2pService;
            public class App {
                public static final BlockingQueue<Object> RECEIVED = new LinkedBlockingQueue<>();
                public record Line(String sku, long cents) {}
                public record Envelope<T>(T body) {}
                public static class Part { public int size; static Part of(int size) { Part p = new Part(); p.size = size; return p; } }
                public static class Animal { public String name = "rex"; }
                @JsonTypeInfo(use = JsonTypeInfo.Id.NAME) @JsonSubTypes(@JsonSubTypes.Type(Cash.class))
                public interface Payment {}
                public record Receipt<T extends Payment>(T payment) {}
                public record Cash(int cents) implements Payment {}
                @SafeVarargs static <T> T[] array(T... elements) { return elements; }
                MEMBERS
            }
            """;

    private GeneratedSource() {}

    static URLClassLoader compile(Path directory, String members) throws IOException {
        Path source = Files.writeString(
                directory.resolve("App.java"),
                TEMPLATE.replace("IMPORTS", IMPORTS).replace("MEMBERS", members));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        errors,
                        errors,
                        "-proc:none",
                        "-parameters",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "-d",
                        directory.toString(),
                        source.toString());
        assertThat(status).as(errors.toString(UTF_8)).isZero();
        return new URLClassLoader(new URL[] {directory.toUri().toURL()}, GeneratedSource.class.getClassLoader());
    }

    /** Waits for the next payload that a generated method has received. */
    static Object received(ClassLoader loader) throws Exception {
        var queue = (BlockingQueue<?>)
                loader.loadClass("shop.App").getField("RECEIVED").get(null);
        return requireNonNull(queue.poll(AWAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS), "nothing has arrived");
    }

    static <T> T done(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(AWAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    static <T> T oneOf(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
