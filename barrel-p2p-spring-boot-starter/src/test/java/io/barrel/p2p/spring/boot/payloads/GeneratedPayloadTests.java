package io.barrel.p2p.spring.boot.payloads;

import static io.barrel.p2p.spring.boot.payloads.GeneratedSource.done;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.internal.method.JacksonPayloadConverter;
import io.barrel.p2p.spring.boot.map.P2pMaps;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.service.P2pClients;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.assertj.core.api.recursive.comparison.ComparingFields;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.util.ClassUtils;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.json.JsonMapper;

/**
 * Sends generated classes through each feature of a running application. The oracle is AssertJ's recursive comparison
 * of what was sent with what a receiver got. {@code -Dpayloads.seed} generates other classes.
 */
@Tag("long")
@Tag("extended")
@ParameterizedClass
@ValueSource(ints = {100, 200, 300, 400})
class GeneratedPayloadTests {

    private static final JsonMapper PLAIN = new JsonMapper();

    private static List<PayloadClass> classes;

    private static URLClassLoader loader;

    /** The number of the first of a hundred classes, which share an application. */
    @Parameter
    int batch;

    enum Feature {
        BROADCAST,
        MESSAGE,
        SERVICE,
        REMINDER,
        MAP
    }

    @BeforeParameterizedClassInvocation
    static void compile(int batch, @TempDir Path directory) throws Exception {
        Random random = new Random(Long.getLong("payloads.seed", 0) + batch);
        classes = IntStream.range(batch, batch + 100)
                .mapToObj(i -> PayloadClass.random("P" + i, random))
                .toList();
        String sources = classes.stream().map(PayloadClass::source).collect(Collectors.joining());
        try (URLClassLoader alone = GeneratedSource.compile(directory, sources)) {
            List<PayloadClass> accepted = new ArrayList<>();
            for (PayloadClass generated : classes) {
                if (!isRefused(generated, alone.loadClass("shop.App").getMethod(generated.name()))) {
                    accepted.add(generated);
                }
            }
            assertThat(accepted).isNotEmpty().hasSizeLessThan(classes.size());
            classes = accepted;
        }
        String receiver = " public void NAME(TYPE payload) { RECEIVED.add(payload); }";
        loader = GeneratedSource.compile(
                directory,
                sources + "public static class BROADCAST" + body("@P2pListener(topic = \"NAME\")" + receiver)
                        + "public static class MESSAGE" + body("@P2pHandler(\"NAME\")" + receiver)
                        + "public static class REMINDER" + body("@ReminderListener(topic = \"NAME\")" + receiver)
                        + "public interface Desk" + body("void NAME(TYPE payload);")
                        + "@P2pService(\"desk\") public static class SERVICE implements Desk" + body(receiver)
                        + "public static class MAP {}");
    }

    /** A class is refused, where it is declared and where it is written, exactly if its JSON lacks its state. */
    private static boolean isRefused(PayloadClass generated, Method factory) throws Exception {
        JacksonPayloadConverter json = new JacksonPayloadConverter(PLAIN, new StaticListableBeanFactory());
        Type type = factory.getGenericReturnType();
        Object payload = factory.invoke(null);
        boolean refused = json.check().refusalOfType(type, true).isPresent();
        boolean written = PLAIN.writeValueAsString(payload).matches(".*\"(state|other)\":.*");

        assertThat(catchThrowable(() -> json.write(payload, type)) != null)
                .as(generated.source())
                .isEqualTo(refused);
        // Jackson also leaves out a null if it is told so.
        if (written || !generated.source().contains("NON_NULL")) {
            assertThat(refused)
                    .as(generated.source())
                    .isEqualTo(!written && !generated.source().contains(" ignored"));
        }
        return refused;
    }

    @AfterParameterizedClassInvocation
    static void close() throws IOException {
        loader.close();
    }

    private static String body(String member) {
        return classes.stream()
                .map(each -> member.replace("NAME", each.name()).replace("TYPE", each.type()))
                .collect(Collectors.joining("\n", "{", "}"));
    }

    @ParameterizedTest
    @EnumSource
    void payloadThatJacksonRestoresArrivesWholeWithoutAWarning(Feature feature, @TempDir Path data) throws Exception {
        ClassLoader former = ClassUtils.overrideThreadContextClassLoader(loader);
        try (NodeApplication app = NodeApplication.start(
                WebApplicationType.NONE, List.of(loader.loadClass("shop.App$" + feature)), data)) {
            Object desk = feature == Feature.SERVICE
                    ? app.context.getBean(P2pClients.class).client(loader.loadClass("shop.App$Desk"), "desk")
                    : app;
            SoftAssertions softly = new SoftAssertions();
            for (PayloadClass generated : classes) {
                judge(generated, feature, app, desk, softly);
            }
            softly.assertAll();
        } finally {
            Thread.currentThread().setContextClassLoader(former);
        }
    }

    private static void judge(
            PayloadClass generated, Feature feature, NodeApplication app, Object desk, SoftAssertions softly)
            throws Exception {
        Method factory = loader.loadClass("shop.App").getMethod(generated.name());
        Object sent = factory.invoke(null);
        Object received = send(feature, app, desk, factory, sent);
        JavaType type = PLAIN.constructType(factory.getGenericReturnType());
        // A final field may have its value only by chance, from its initializer.
        boolean restored = isWhole(sent, PLAIN.readValue(PLAIN.writeValueAsBytes(sent), type))
                && (!generated.source().contains(" final ")
                        || generated.source().contains("@JsonCreator"));
        if (restored) {
            softly.assertThat(isWhole(sent, received)).as(generated.source()).isTrue();
            softly.assertThat(app.node().problems().snapshot())
                    .as(generated.source())
                    .noneMatch(problem -> problem.cause().contains("App$" + generated.name()));
        }
    }

    /** Returns what the receiver got. */
    private static Object send(Feature feature, NodeApplication app, Object desk, Method factory, Object payload)
            throws Exception {
        String name = factory.getName();
        switch (feature) {
            case BROADCAST -> done(app.context.getBean(P2pTemplate.class).publish(name, payload));
            case MESSAGE -> done(app.context.getBean(P2pTemplate.class).send(app.name(), name, payload));
            case SERVICE ->
                loader.loadClass("shop.App$Desk")
                        .getMethod(name, factory.getReturnType())
                        .invoke(desk, payload);
            case REMINDER ->
                done(app.context
                        .getBean(P2pReminders.class)
                        .schedule(name, UUID.randomUUID().toString(), Reminder.in(Duration.ZERO), payload));
            case MAP -> {
                var map = app.context
                        .getBean(P2pMaps.class)
                        .map("all", String.class, ParameterizedTypeReference.forType(factory.getGenericReturnType()));
                done(map.put(name, payload));
                return map.get(name).orElseThrow();
            }
        }
        return GeneratedSource.received(loader);
    }

    private static boolean isWhole(Object sent, Object received) {
        return catchThrowable(() -> assertThat(sent)
                        .usingRecursiveComparison()
                        .withIntrospectionStrategy(ComparingFields.COMPARING_FIELDS)
                        .ignoringFieldsMatchingRegexes("(.*\\.)?ignored")
                        .withComparatorForType(
                                Comparator.nullsFirst(Comparator.comparing(ZonedDateTime::toInstant)),
                                ZonedDateTime.class)
                        .withEqualsForType(GeneratedPayloadTests::isWholeSet, Set.class)
                        .isEqualTo(received))
                == null;
    }

    /** AssertJ takes no unordered set for a {@code LinkedHashSet}, which is what arrives. */
    private static boolean isWholeSet(@Nullable Set<?> sent, @Nullable Set<?> received) {
        if (sent == null || received == null) {
            return sent == null && received == null;
        }
        return sent.size() == received.size()
                && sent.stream().allMatch(one -> received.stream().anyMatch(other -> isWhole(one, other)));
    }
}
