package io.barrel.p2p.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.gossip.Broadcast;
import io.barrel.p2p.internal.runtime.QuicRuntime;
import io.barrel.p2p.internal.runtime.engine.Version;
import io.barrel.p2p.spring.boot.actuate.P2pEndpoint;
import io.barrel.p2p.spring.boot.internal.cloud.CloudProperties;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.service.P2pService;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.generate.NameGenerator;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.javapoet.ClassName;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.util.ReflectionUtils;
import org.springframework.validation.beanvalidation.MethodValidationAdapter;

/** The native image hints of an application, by processing one as the build does. No image is built. */
class RuntimeHintsTests {

    private static final RuntimeHints hints = new RuntimeHints();

    @BeforeAll
    static void process() {
        DefaultGenerationContext generation = new DefaultGenerationContext(
                new NameGenerator(ClassName.get(App.class)), new InMemoryGeneratedFiles(), hints);
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            TestPropertyValues.of("management.endpoints.web.exposure.include=p2p")
                    .applyTo(context);
            context.register(App.class);
            new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
        }
    }

    private static void assertHint(Predicate<RuntimeHints> hint) {
        assertThat(hint).accepts(hints);
    }

    private static Method method(String name, Class<?>... parameters) {
        return Objects.requireNonNull(ReflectionUtils.findMethod(Desk.class, name, parameters));
    }

    @Test
    void methodsThatTakeBroadcastsAndMessagesCanBeCalled() {
        assertHint(RuntimeHintsPredicates.reflection().onMethodInvocation(method("listen", Published.class)));
        assertHint(RuntimeHintsPredicates.reflection().onMethodInvocation(method("handle", Asked.class)));
        assertHint(RuntimeHintsPredicates.reflection().onMethodInvocation(method("all", Broadcast.class)));
    }

    @Test
    void methodsOfServicesCanBeCalledAndOthersNeedNot() {
        Method offered = Objects.requireNonNull(ReflectionUtils.findMethod(Offering.class, "offer", Want.class));
        assertHint(RuntimeHintsPredicates.reflection().onMethodInvocation(offered));
        assertThat(RuntimeHintsPredicates.reflection().onMethodInvocation(method("unrelated")))
                .rejects(hints);
    }

    @Test
    void declaredExceptionsCanBeSentAndCreated() throws ReflectiveOperationException {
        assertHint(RuntimeHintsPredicates.reflection()
                .onConstructorInvocation(NoOffer.class.getDeclaredConstructor(String.class)));
        assertHint(RuntimeHintsPredicates.reflection().onMethodInvocation(NoOffer.class.getMethod("item")));
        assertHint(RuntimeHintsPredicates.reflection().onFieldAccess(NoOffer.class.getDeclaredField("item")));
    }

    @ParameterizedTest
    @ValueSource(classes = {Published.class, Asked.class, Answered.class, Want.class, Offer.class})
    void payloadsCanBeReadAndWrittenAsJson(Class<?> payload) {
        assertHint(RuntimeHintsPredicates.reflection().onConstructorInvocation(payload.getDeclaredConstructors()[0]));
        assertHint(
                RuntimeHintsPredicates.reflection().onMethodInvocation(payload.getRecordComponents()[0].getAccessor()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "actuate.NodeDescriptor",
                "internal.endpoint.FailureDescriptor",
                "actuate.ViewNames",
                "actuate.ProblemsDescriptor",
                "actuate.ProblemsDescriptor$Entry",
                "leader.PartitionsDescriptor$Assignment",
                "map.MapsDescriptor$Content",
                "schedule.RemindersDescriptor$Entry",
                "actuate.OverlayDescriptor$Edge",
                "actuate.MembersDescriptor",
                "actuate.MembersDescriptor$Member",
                "actuate.EventsDescriptor$Event"
            })
    void endpointResponsesCanBeWrittenAsJson(String name) throws ReflectiveOperationException {
        Class<?> descriptor = Class.forName("io.barrel.p2p.spring.boot." + name);
        assertHint(RuntimeHintsPredicates.reflection()
                .onMethodInvocation(descriptor.getRecordComponents()[0].getAccessor()));
    }

    /** Else what waits for a commit would be sent before it. */
    @Test
    void transactionsAreFound() {
        assertHint(RuntimeHintsPredicates.reflection().onType(TransactionSynchronization.class));
    }

    @Test
    void argumentsCanBeValidated() {
        assertHint(RuntimeHintsPredicates.reflection()
                .onType(MethodValidationAdapter.class)
                .withMemberCategory(MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS));
    }

    @Test
    void filesThatAreFoundByNameAreThere() {
        String version = Version.class.getPackageName().replace('.', '/') + "/version.properties";
        assertThat(Version.class.getClassLoader().getResource(version)).isNotNull();
        assertHint(RuntimeHintsPredicates.resource().forResource(version));
        String starter = CoreVersionCheck.class.getPackageName().replace('.', '/');
        assertHint(RuntimeHintsPredicates.resource().forResource(starter + "/version.properties"));
        String console = P2pEndpoint.class.getPackageName().replace('.', '/') + "/console";
        assertHint(RuntimeHintsPredicates.resource().forResource(console + "/index.html"));
        assertHint(RuntimeHintsPredicates.resource().forResource(console + "/console.js"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"InvalidConfiguration", "InvalidMethod", "NodeStart"})
    void failuresAreAnalysed(String failure) throws ReflectiveOperationException {
        Class<?> analyzer = Class.forName("io.barrel.p2p.spring.boot.diagnostics." + failure + "FailureAnalyzer");

        assertHint(RuntimeHintsPredicates.reflection().onConstructorInvocation(analyzer.getDeclaredConstructors()[0]));
    }

    @Test
    void propertiesAreBound() {
        assertHint(RuntimeHintsPredicates.reflection()
                .onConstructorInvocation(P2pProperties.class.getDeclaredConstructors()[0]));
        assertHint(RuntimeHintsPredicates.reflection()
                .onConstructorInvocation(AuthProperties.class.getDeclaredConstructors()[0]));
        // Of an auto-configuration that this application does not use: it is known, too.
        assertHint(RuntimeHintsPredicates.reflection()
                .onConstructorInvocation(CloudProperties.class.getDeclaredConstructors()[0]));
    }

    @Test
    void storeCanLoadSqlite() throws ReflectiveOperationException {
        assertHint(RuntimeHintsPredicates.reflection()
                .onConstructorInvocation(Class.forName("org.sqlite.jdbc4.JDBC4Connection")
                        .getConstructor(String.class, String.class, Properties.class)));
        assertHint(RuntimeHintsPredicates.reflection()
                .onMethodInvocation(Class.forName("org.sqlite.SQLiteJDBCLoader").getMethod("initialize")));
        assertHint(RuntimeHintsPredicates.reflection()
                .onMethodInvocation(
                        Class.forName("org.sqlite.util.OSInfo").getMethod("getNativeLibFolderPathForCurrentOS")));
    }

    @Test
    void transactionStateOfPostgresCanBeRead() throws ReflectiveOperationException {
        RuntimeHints ofDatabase = new RuntimeHints();
        new P2pJdbcAutoConfiguration.Hints().registerHints(ofDatabase, null);

        assertThat(RuntimeHintsPredicates.reflection()
                        .onMethodInvocation(Class.forName("org.postgresql.core.BaseConnection")
                                .getMethod("getTransactionState")))
                .accepts(ofDatabase);
    }

    @Test
    void randomNumbersAreThere() throws ReflectiveOperationException {
        assertHint(RuntimeHintsPredicates.reflection()
                .onConstructorInvocation(new QuicRuntime().random().getClass().getConstructor()));
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        P2pAutoConfiguration.class,
        P2pListenerAutoConfiguration.class,
        P2pServiceAutoConfiguration.class,
        P2pEndpointAutoConfiguration.class,
        P2pCapabilitiesAutoConfiguration.class,
        JacksonAutoConfiguration.class,
        EndpointAutoConfiguration.class
    })
    @Import({Desk.class, Offering.class})
    static class App {}

    record Published(String text) {}

    record Asked(String text) {}

    record Answered(String text) {}

    record Want(String text) {}

    record Offer(String text) {}

    static class NoOffer extends Exception {

        private static final long serialVersionUID = 1L;

        private final String item;

        NoOffer(String item) {
            this.item = item;
        }

        public String item() {
            return item;
        }
    }

    static class Desk {

        @P2pListener(topic = "published")
        void listen(Published received) {}

        @P2pListener(topic = "all")
        void all(Broadcast broadcast) {}

        @P2pHandler(address = "asked")
        CompletionStage<List<Answered>> handle(Asked asked) {
            return CompletableFuture.completedStage(List.of(new Answered(asked.text())));
        }

        void unrelated() {}
    }

    @P2pService("offers")
    static class Offering {

        public CompletionStage<Offer> offer(Want want) throws NoOffer {
            if (want.text().isEmpty()) {
                throw new NoOffer(want.text());
            }
            return CompletableFuture.completedStage(new Offer(want.text()));
        }
    }
}
