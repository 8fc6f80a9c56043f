package io.barrel.p2p.spring.boot.internal.method;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pListenerAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pServiceAutoConfiguration;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.method.InvalidMethodException;
import io.barrel.p2p.spring.boot.service.P2pService;
import io.barrel.p2p.spring.unscanned.RecordingBean;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.resilience.annotation.ConcurrencyLimit;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.web.context.annotation.RequestScope;
import org.springframework.web.context.annotation.SessionScope;
import reactor.core.publisher.Mono;

/** Methods and beans of every kind that Spring knows: each is called, or stops the start. */
@ExtendWith(OutputCaptureExtension.class)
class MethodKindsTests {

    private static final AutoConfigurations STARTER = AutoConfigurations.of(
            P2pAutoConfiguration.class,
            P2pListenerAutoConfiguration.class,
            P2pServiceAutoConfiguration.class,
            JacksonAutoConfiguration.class);

    private final MockNode mock = new MockNode();

    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withConfiguration(STARTER).withBean(BarrelP2p.class, () -> mock.node);

    private final WebApplicationContextRunner web =
            new WebApplicationContextRunner().withConfiguration(STARTER).withBean(BarrelP2p.class, () -> mock.node);

    /** A proxy cannot override it, and has none of the fields. */
    @Test
    void finalMethodsOfProxiesAreCalledWithTheirFields(CapturedOutput output) {
        runner.withUserConfiguration(Resilient.class)
                .withBean(WithFinalMethods.class)
                .withBean(Quiet.class)
                .run(context -> {
                    mock.broadcast("news", "hello".getBytes(UTF_8));

                    assertThat(text(mock.request("received", new byte[0]))).isEqualTo("[\"hello\"]");
                    assertThat(text(mock.services.call("recording", "{\"method\":\"received\",\"arguments\":[]}")))
                            .isEqualTo("[\"hello\"]");
                    assertThat(output)
                            .contains("WithFinalMethods.on of bean", "runs without its aspects")
                            .doesNotContain("Quiet.on");
                });
    }

    @Test
    void methodThatTheProxyCannotSeeIsCalledWithItsFields() {
        runner.withUserConfiguration(Resilient.class)
                .withBean(InAnotherPackage.class)
                .run(context -> {
                    mock.broadcast("news", "hello".getBytes(UTF_8));
                    assertThat(context.getBean(InAnotherPackage.class).received())
                            .containsExactly("hello");
                });
    }

    @Test
    void methodsOfRefreshedBeansAreCalledOnTheLatest() {
        runner.withConfiguration(AutoConfigurations.of(RefreshAutoConfiguration.class))
                .withUserConfiguration(Refreshed.class)
                .run(context -> {
                    mock.broadcast("news", "hello".getBytes(UTF_8));
                    assertThat(text(mock.request("received", new byte[0]))).isEqualTo("[\"hello\"]");
                    context.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class)
                            .refreshAll();
                    assertThat(text(mock.request("received", new byte[0]))).isEqualTo("[]");
                });
    }

    @Test
    void asynchronousMethodsRunOnTheirExecutorAndReplyWithTheirFuture() {
        runner.withUserConfiguration(Asynchronous.class)
                .withBean(WithAsync.class)
                .run(context -> {
                    mock.broadcast("news", "hello".getBytes(UTF_8));
                    await().atMost(AWAIT_TIMEOUT)
                            .untilAsserted(() -> assertThat(
                                            context.getBean(WithAsync.class).received())
                                    .containsExactly("hello"));
                    await().atMost(AWAIT_TIMEOUT)
                            .until(() -> mock.request("greeting", "Ada".getBytes(UTF_8))
                                    .toCompletableFuture()
                                    .thenApply(reply -> UTF_8.decode(reply).toString())
                                    .get()
                                    .equals("Hello, Ada"));
                });
    }

    @ParameterizedTest
    @ValueSource(classes = {AsyncText.class, AsyncStage.class, AsyncClass.class, AsyncService.class})
    <T> void asynchronousMethodThatCannotAnswerStopsTheStart(Class<T> bean) {
        for (boolean lazy : new boolean[] {false, true}) {
            assertThatStartFails(
                    runner.withUserConfiguration(Asynchronous.class)
                            .withBean(
                                    "broken",
                                    bean,
                                    () -> BeanUtils.instantiateClass(bean),
                                    definition -> definition.setLazyInit(lazy)),
                    ".greet of bean 'broken' is @Async and returns",
                    "CompletableFuture");
        }
    }

    /** As in programs that never enabled it, and in beans that Spring makes before it could. */
    @Test
    void asyncWithoutEffectDoesNotStopTheStart() {
        runner.withBean(AsyncText.class)
                .run(context -> assertThat(text(mock.request("greeting", "Ada".getBytes(UTF_8))))
                        .isEqualTo("Hello, Ada"));
        runner.withUserConfiguration(Asynchronous.class)
                .withBean(FinalAsyncText.class)
                .run(context -> assertThat(text(mock.request("greeting", "Ada".getBytes(UTF_8))))
                        .isEqualTo("Hello, Ada"));
    }

    @ParameterizedTest
    @ValueSource(classes = {OfARequest.class, OfASession.class, WithoutAProxy.class, OfferedPerRequest.class})
    void beanOfARequestOrSessionStopsTheStart(Class<?> bean) {
        web.withUserConfiguration(bean).run(context -> {
            assertThat(context.getStartupFailure()).isInstanceOfSatisfying(InvalidMethodException.class, failure -> {
                assertThat(failure).hasMessageContaining(".greet of bean").hasMessageContaining("scope");
                assertThat(failure.remedy()).contains("singleton");
            });
        });
    }

    @Test
    void beanOfARequestStopsTheStartWhereNothingServesRequests() {
        assertThatStartFails(
                runner.withUserConfiguration(WithoutAProxy.class), "its bean has the scope 'request'", "singleton");
    }

    @Test
    void scopeOfTheApplicationsOwnIsLeftToIt() {
        runner.withInitializer(context -> context.getBeanFactory().registerScope("request", new SimpleThreadScope()))
                .withUserConfiguration(WithoutAProxy.class)
                .run(context -> assertThat(text(mock.request("greeting", "Ada".getBytes(UTF_8))))
                        .isEqualTo("Hello, Ada"));
    }

    @Test
    void factoryBeanAndWhatItMakesAreBothCalled() {
        runner.withBean("made", Factory.class).run(context -> {
            mock.broadcast("news", "hello".getBytes(UTF_8));
            assertThat(context.getBean("made", Recorder.class).received).containsExactly("hello");
            assertThat(context.getBean("&made", Factory.class).received).containsExactly("hello");
        });
    }

    @Test
    void lazyFactoryBeansAreNotCreatedForTheirAnnotations() {
        runner.withBean(LazyInitializationBeanFactoryPostProcessor.class)
                .withBean("made", Factory.class)
                .run(context -> {
                    mock.broadcast("news", "hello".getBytes(UTF_8));
                    assertThat(context.getBean("&made", Factory.class).received).containsExactly("hello");
                });
    }

    @Test
    void beanThatIsNullIsSkipped() {
        runner.withUserConfiguration(WithNull.class).run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(mock.subscribers).isEmpty();
        });
    }

    @Test
    void inheritedOverriddenAndStaticMethodsAreCalledOnce() {
        runner.withBean(Inheriting.class).run(context -> {
            mock.broadcast("typed", "{\"item\":\"tea\"}".getBytes(UTF_8));
            mock.broadcast("default", "a".getBytes(UTF_8));
            mock.broadcast("static", "b".getBytes(UTF_8));
            mock.broadcast("many", "[\"c\",\"d\"]".getBytes(UTF_8));

            assertThat(Inheriting.CALLS).containsExactly("tea", "a", "b", "cd");
        });
    }

    @Test
    void recordsAndConfigurationsHandleAndServe() {
        runner.withUserConfiguration(Handling.class)
                .withBean(OfferingRecord.class, () -> new OfferingRecord("Hello"))
                .run(context -> {
                    assertThat(text(mock.request("final", "Ada".getBytes(UTF_8))))
                            .isEqualTo("Hello, Ada");
                    assertThat(text(mock.request("private", "Ada".getBytes(UTF_8))))
                            .isEqualTo("Hello, Ada");
                    assertThat(text(mock.services.call(
                                    "offering", "{\"method\":\"greet\",\"arguments\":[[\"Ada\",\"Bob\"]]}")))
                            .isEqualTo("\"Hello, Ada and Bob\"");
                });
    }

    @Test
    void aspectsHaveTheirEffect() {
        runner.withUserConfiguration(Resilient.class).withBean(Retried.class).run(context -> {
            mock.broadcast("news", "hello".getBytes(UTF_8));
            assertThat(text(mock.request("greeting", "Ada".getBytes(UTF_8)))).isEqualTo("Hello, Ada");
            assertThat(context.getBean(Retried.class).calls()).containsExactly("hello", "hello", "Ada", "Ada");
        });
    }

    @ParameterizedTest
    @CsvSource({"'',empty,empty", "null,empty,empty", "tea,tea,refused", "'\"tea\"',tea,refused", "3,3,3"})
    void optionalParametersTakeWhatIsSentAndWhatIsNot(String payload, String text, String number) {
        runner.withBean(WithOptionals.class).run(context -> {
            assertThat(text(mock.request("text", payload.getBytes(UTF_8)))).isEqualTo(text);
            assertThat(mock.request("number", payload.getBytes(UTF_8))
                            .toCompletableFuture()
                            .handle((reply, refused) ->
                                    refused == null ? UTF_8.decode(reply).toString() : "refused")
                            .join())
                    .isEqualTo(number);
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {TakingAMono.class, TakingAStage.class})
    void parameterThatCannotBeAPayloadStopsTheStart(Class<?> bean) {
        assertThatStartFails(
                runner.withBean("broken", bean), ", which a payload cannot be converted to", "Take the value itself");
    }

    private static void assertThatStartFails(ApplicationContextRunner application, String problem, String remedy) {
        application.run(context -> {
            assertThat(context.getStartupFailure()).isInstanceOfSatisfying(InvalidMethodException.class, failure -> {
                assertThat(failure).hasMessageContaining(problem);
                assertThat(failure.remedy()).contains(remedy);
            });
        });
    }

    private static String text(CompletionStage<ByteBuffer> reply) {
        return UTF_8.decode(reply.toCompletableFuture().join()).toString();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableResilientMethods(proxyTargetClass = true)
    static class Resilient {}

    @Configuration(proxyBeanMethods = false)
    @EnableAsync(proxyTargetClass = true)
    static class Asynchronous {}

    static class Recorder {

        final List<String> received = new CopyOnWriteArrayList<>();

        @P2pListener("news")
        public void on(String text) {
            received.add(text);
        }
    }

    @P2pService("recording")
    @ConcurrencyLimit(1)
    static class WithFinalMethods {

        private final List<String> received = new CopyOnWriteArrayList<>();

        @P2pListener("news")
        final void on(String text) {
            received.add(text);
        }

        @P2pHandler("received")
        public final List<String> received() {
            return received;
        }
    }

    static class Quiet {

        @P2pListener("quiet")
        final void on(String text) {}

        @Retryable
        public void retried() {}
    }

    static class InAnotherPackage extends RecordingBean {

        @Retryable
        public void retried() {}
    }

    @Configuration(proxyBeanMethods = false)
    static class Refreshed {

        @Bean
        @RefreshScope
        WithFinalMethods refreshed() {
            return new WithFinalMethods();
        }
    }

    static class WithAsync {

        private final List<String> received = new CopyOnWriteArrayList<>();

        public List<String> received() {
            return received;
        }

        @Async
        @P2pListener("news")
        public void on(String text) {
            received.add(text);
        }

        @Async
        @P2pHandler("greeting")
        public CompletableFuture<String> greet(String name) {
            return CompletableFuture.completedFuture("Hello, " + name);
        }
    }

    static class AsyncText {

        @Async
        @P2pHandler("greeting")
        public String greet(String name) {
            return "Hello, " + name;
        }
    }

    static class FinalAsyncText {

        @Async
        @P2pHandler("greeting")
        public final String greet(String name) {
            return "Hello, " + name;
        }
    }

    static class AsyncStage {

        @Async
        @P2pHandler("greeting")
        public CompletionStage<String> greet(String name) {
            return CompletableFuture.completedStage("Hello, " + name);
        }
    }

    @Async
    static class AsyncClass {

        @P2pHandler("greeting")
        public String greet(String name) {
            return "Hello, " + name;
        }
    }

    @P2pService("greeting")
    static class AsyncService {

        @Async
        public String greet(String name) {
            return "Hello, " + name;
        }
    }

    @RequestScope
    static class OfARequest {

        @P2pHandler("greeting")
        public String greet(String name) {
            return "Hello, " + name;
        }
    }

    @SessionScope
    static class OfASession extends OfARequest {}

    @Scope("request")
    static class WithoutAProxy extends OfARequest {}

    @RequestScope
    @P2pService("greeting")
    static class OfferedPerRequest {

        public String greet(String name) {
            return "Hello, " + name;
        }
    }

    static class Factory extends Recorder implements FactoryBean<Recorder> {

        @Override
        public Recorder getObject() {
            return new Recorder();
        }

        @Override
        public Class<?> getObjectType() {
            return Recorder.class;
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class WithNull {

        @Bean
        @Nullable
        Recorder nothing() {
            return null;
        }
    }

    @Configuration
    @SuppressWarnings("unused")
    static class Handling {

        @Bean
        String greeting() {
            return "Hello, ";
        }

        @P2pHandler("final")
        final String greet(String name) {
            return greeting() + name;
        }

        @P2pHandler("private")
        private String greetToo(String name) {
            return greeting() + name;
        }
    }

    @P2pService("offering")
    record OfferingRecord(String greeting) {

        public String greet(String... names) {
            return greeting + ", " + String.join(" and ", names);
        }
    }

    static class Retried {

        private final List<String> calls = new CopyOnWriteArrayList<>();

        public List<String> calls() {
            return calls;
        }

        @Retryable(delay = 1)
        @P2pListener("news")
        void on(String text) {
            fail(text);
        }

        @Retryable(delay = 1)
        @P2pHandler("greeting")
        protected String greet(String name) {
            fail(name);
            return "Hello, " + name;
        }

        private void fail(String text) {
            calls.add(text);
            if (calls.size() % 2 == 1) {
                throw new IllegalStateException("not at first");
            }
        }
    }

    static class WithOptionals {

        @P2pHandler("text")
        String text(Optional<String> text) {
            return text.orElse("empty");
        }

        @P2pHandler("number")
        String number(Optional<Integer> number) {
            return number.map(String::valueOf).orElse("empty");
        }
    }

    static class TakingAMono {

        @P2pListener("news")
        void on(Mono<Item> item) {}
    }

    static class TakingAStage {

        @P2pHandler("news")
        void on(CompletableFuture<Item> item) {}
    }

    record Item(String item) {}

    abstract static class Of<T> {

        @P2pListener("typed")
        abstract void on(T value);
    }

    interface Listening {

        @P2pListener("default")
        default void onDefault(String text) {
            Inheriting.CALLS.add(text);
        }
    }

    static class Inheriting extends Of<Item> implements Listening {

        static final List<String> CALLS = new CopyOnWriteArrayList<>();

        @Override
        void on(Item value) {
            CALLS.add(value.item());
        }

        @P2pListener("static")
        static void onStatic(String text) {
            CALLS.add(text);
        }

        @P2pListener("many")
        void onMany(String... texts) {
            CALLS.add(String.join("", texts));
        }
    }
}
