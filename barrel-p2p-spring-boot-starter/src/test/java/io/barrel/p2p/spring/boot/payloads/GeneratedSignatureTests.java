package io.barrel.p2p.spring.boot.payloads;

import static io.barrel.p2p.spring.boot.payloads.GeneratedSource.done;
import static io.barrel.p2p.spring.boot.payloads.GeneratedSource.oneOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.service.P2pClients;
import java.lang.reflect.Method;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;

/** Methods that are inherited from generic types get and return through the cluster what they do in a plain call. */
@Tag("long")
@Tag("extended")
class GeneratedSignatureTests {

    /** A type and an expression of that type. In a wrapper, {@code #} stands for those of its content. */
    private record Form(String type, String value) {

        Form around(Form content) {
            return new Form(type.replace("#", content.type), value.replace("#", content.value));
        }
    }

    private static final List<Form> LEAVES = List.of(
            new Form("Long", "7L"),
            new Form("Instant", "Instant.EPOCH"),
            new Form("Line", "new Line(\"tea\", 2)"),
            new Form("Receipt<?>", "new Receipt<>(new Cash(2))"),
            new Form("Receipt<? super Cash>", "new Receipt<Payment>(new Cash(2))"),
            new Form("Payment", "(Payment) new Cash(2)"));

    private static final List<Form> WRAPPERS = List.of(
            new Form("#", "#"),
            new Form("List<#>", "Collections.singletonList(#)"),
            new Form("List<? extends #>", "Collections.singletonList(#)"),
            new Form("Set<#>", "Collections.singleton(#)"),
            new Form("Map<Long, #>", "Map.of(1L, #)"),
            new Form("Optional<#>", "Optional.of(#)"),
            new Form("Envelope<#>", "new Envelope<>(#)"),
            new Form("#[]", "array(#, #)"));

    /** The variables change their places on the way up, and an unrelated interface has one of the same name. */
    private static final String TEMPLATE = """
            public interface NAMEOther<T> {}
            public interface NAMETop<T, U> { OUTER run(OUTER value); CompletableFuture<OUTER> later(OUTER value); }
            public interface NAMEMiddle<U, T> extends NAMEOther<U>, NAMETop<MIDDLE, U> {}
            public interface NAMEApi extends NAMEMiddle<String, INNER> {}
            public abstract static class NAMEBase<T> implements NAMETop<T, String> {
                public OUTER run(OUTER value) { RECEIVED.add(value); return value; }
                public CompletableFuture<OUTER> later(OUTER value) { return CompletableFuture.completedFuture(run(value)); }
                @P2pListener(topic = "NAME") void broadcast(OUTER value) { run(value); }
                @P2pHandler("NAME") void message(OUTER value) { run(value); }
                @ReminderListener(topic = "NAME") void reminder(OUTER value) { run(value); }
            }
            public abstract static class NAMEBetween<T> extends NAMEBase<MIDDLE> {}
            @P2pService(value = "service-NAME", type = NAMEApi.class)
            public static class NAME extends NAMEBetween<INNER> implements NAMEApi {
                public Object value() { return VALUE; }
            }
            """;

    @Test
    void valuesKeepTheirTypes(@TempDir Path directory) throws Exception {
        Random random = new Random(Long.getLong("payloads.seed", 0));
        List<String> sources =
                IntStream.range(0, 100).mapToObj(i -> source("S" + i, random)).toList();
        ClassLoader former = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader = GeneratedSource.compile(directory, String.join("", sources))) {
            Thread.currentThread().setContextClassLoader(loader);
            List<Class<?>> beans = new ArrayList<>();
            for (int i = 0; i < sources.size(); i++) {
                beans.add(loader.loadClass("shop.App$S" + i));
            }
            try (NodeApplication app =
                    NodeApplication.start(WebApplicationType.NONE, beans, directory.resolve("data"))) {
                for (int i = 0; i < sources.size(); i++) {
                    verify(app, beans.get(i), sources.get(i));
                }
                assertThat(app.node().problems().snapshot())
                        .noneMatch(problem -> problem.cause().contains("payload"));
            }
        } finally {
            Thread.currentThread().setContextClassLoader(former);
        }
    }

    private static String source(String name, Random random) {
        Form inner = oneOf(random, WRAPPERS).around(oneOf(random, LEAVES));
        Form middle = oneOf(random, WRAPPERS);
        Form outer = oneOf(random, WRAPPERS);
        return TEMPLATE.replace("NAME", name)
                .replace("INNER", inner.type())
                .replace("MIDDLE", middle.type().replace("#", "T"))
                .replace("OUTER", outer.type().replace("#", "T"))
                .replace("VALUE", outer.around(middle.around(inner)).value());
    }

    private static void verify(NodeApplication app, Class<?> bean, String source) throws Exception {
        String name = bean.getSimpleName();
        Object service = app.context.getBean(bean);
        Object value = bean.getMethod("value").invoke(service);
        Class<?> api = bean.getInterfaces()[0];
        Object client = app.context.getBean(P2pClients.class).client(api, "service-" + name);
        for (Method method : api.getMethods()) {
            assertThat(describe(method.invoke(client, value)))
                    .as(source)
                    .isEqualTo(describe(method.invoke(service, value)));
        }
        done(app.context.getBean(P2pTemplate.class).publish(name, value));
        done(app.context.getBean(P2pTemplate.class).send(app.name(), name, value));
        done(app.context.getBean(P2pReminders.class).schedule(name, "one", Reminder.in(Duration.ZERO), value));
        for (int call = 0; call < 2 * api.getMethods().length + 3; call++) {
            assertThat(describe(GeneratedSource.received(bean.getClassLoader())))
                    .as(source)
                    .isEqualTo(describe(value));
        }
    }

    /** A value with the classes of all its parts. The first element of a container stands for all. */
    private static String describe(Object value) throws Exception {
        if (value instanceof CompletionStage<?> stage) {
            return describe(done(stage));
        } else if (value instanceof Collection<?> collection) {
            return (value instanceof List ? "list of " : "set of ")
                    + describe(collection.iterator().next());
        } else if (value instanceof Map<?, ?> map) {
            return describe(map.keySet()) + " to " + describe(map.values());
        } else if (value instanceof Object[] array) {
            return "array of " + describe(array[0]);
        } else if (value instanceof Optional<?> optional) {
            return "optional " + describe(optional.orElseThrow());
        }
        String type = value.getClass().getSimpleName();
        return type + " "
                + (type.equals("Envelope")
                        ? describe(value.getClass().getMethod("body").invoke(value))
                        : value);
    }
}
