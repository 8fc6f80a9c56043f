package io.barrel.p2p.spring.boot.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.messaging.MessagingException;
import io.barrel.p2p.messaging.MessagingFailure;
import io.barrel.p2p.roster.Member;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.autoconfigure.P2pAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pListenerAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pObservationAutoConfiguration;
import io.barrel.p2p.spring.boot.autoconfigure.P2pTemplateAutoConfiguration;
import io.barrel.p2p.spring.boot.method.PayloadConverter;
import io.barrel.p2p.spring.boot.method.PayloadException;
import io.barrel.p2p.spring.boot.method.PayloadWriter;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistry;
import io.micrometer.observation.tck.TestObservationRegistryAssert;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.ParameterizedTypeReference;
import tools.jackson.databind.json.JsonMapper;

class P2pTemplateTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final MockNode mock = new MockNode();
    private final CompletableFuture<ByteBuffer> reply = new CompletableFuture<>();
    private String sent = "";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    P2pAutoConfiguration.class,
                    P2pObservationAutoConfiguration.class,
                    P2pListenerAutoConfiguration.class,
                    P2pTemplateAutoConfiguration.class,
                    JacksonAutoConfiguration.class))
            .withBean(BarrelP2p.class, () -> mock.node);

    P2pTemplateTests() {
        given(mock.gossip.publish(eq("prices"), any(ByteBuffer.class)))
                .willAnswer(call -> sent(call.getArgument(1), CompletableFuture.completedStage(null)));
        given(mock.messaging.send(eq(MockNode.ACTIVE), eq("prices"), any()))
                .willAnswer(call -> sent(call.getArgument(2), CompletableFuture.completedStage(null)));
        given(mock.messaging.request(eq(MockNode.ACTIVE), eq("prices"), any(), eq(Map.of()), any()))
                .willAnswer(call -> sent(call.getArgument(2), reply));
    }

    private <T> T sent(ByteBuffer payload, T answer) {
        sent = UTF_8.decode(payload.duplicate()).toString();
        return answer;
    }

    static Stream<Arguments> payloads() {
        return Stream.of(
                Arguments.of(new Price("tea", 250), "{\"item\":\"tea\",\"cents\":250}"),
                Arguments.of(List.of(new Price("tea", 250)), "[{\"item\":\"tea\",\"cents\":250}]"),
                Arguments.of("tea", "tea"),
                Arguments.of("tea".getBytes(UTF_8), "tea"),
                Arguments.of(UTF_8.encode("tea"), "tea"),
                Arguments.of(7, "7"),
                Arguments.of(null, ""));
    }

    @ParameterizedTest
    @MethodSource("payloads")
    void payloadIsWhatAnnotatedMethodsTake(@Nullable Object payload, String expected) {
        runner.run(context -> {
            P2pTemplate template = context.getBean(P2pTemplate.class);

            assertThat(template.publish("prices", payload)).isCompleted();
            assertThat(sent).isEqualTo(expected);
            sent = "nothing";
            assertThat(template.send(MockNode.ACTIVE, "prices", payload)).isCompleted();
            assertThat(sent).isEqualTo(expected);
            sent = "nothing";
            assertThat(template.request(MockNode.ACTIVE, "prices", payload, Void.class))
                    .isNotCompleted();
            assertThat(sent).isEqualTo(expected);
        });
    }

    static Stream<Arguments> replies() {
        return Stream.of(
                Arguments.of(Price.class, "{\"item\":\"tea\",\"cents\":250}", new Price("tea", 250)),
                Arguments.of(Price.class, "null", null),
                Arguments.of(String.class, "tea", "tea"),
                Arguments.of(byte[].class, "tea", "tea".getBytes(UTF_8)),
                Arguments.of(ByteBuffer.class, "tea", UTF_8.encode("tea")),
                Arguments.of(Integer.class, "7", 7),
                Arguments.of(Void.class, "whatever", null));
    }

    @ParameterizedTest
    @MethodSource("replies")
    void replyIsReadAsTheTypeThatIsAskedFor(Class<?> type, String payload, @Nullable Object expected) {
        reply.complete(UTF_8.encode(payload));
        runner.run(context -> assertThat(context.getBean(P2pTemplate.class)
                        .request(MockNode.ACTIVE, "prices", "tea", type)
                        .toCompletableFuture()
                        .join())
                .isEqualTo(expected));
    }

    @Test
    void replyMayBeOfAGenericType() {
        reply.complete(UTF_8.encode("[{\"item\":\"tea\",\"cents\":250}]"));
        runner.run(context -> assertThat(context.getBean(P2pTemplate.class)
                        .request(MockNode.ACTIVE, "prices", "tea", new ParameterizedTypeReference<List<Price>>() {}))
                .isCompletedWithValue(List.of(new Price("tea", 250))));
    }

    @Test
    void replyThatCannotBeReadIsAPayloadException() {
        reply.complete(UTF_8.encode("tea"));
        runner.run(context -> assertThat(
                        context.getBean(P2pTemplate.class).request(MockNode.ACTIVE, "prices", "tea", Price.class))
                .failsWithin(TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(PayloadException.class)
                .withMessageContaining("the reply cannot be deserialized as " + Price.class.getTypeName()));
    }

    @Test
    void payloadThatCannotBeWrittenIsRefusedAtOnce() {
        runner.run(context -> assertThatIllegalArgumentException()
                .isThrownBy(() -> context.getBean(P2pTemplate.class).publish("prices", new Unwritable()))
                .withMessageContaining("Unwritable cannot be written as a payload: "));
    }

    @Test
    void cancellingNotifiesTheOtherNode() {
        runner.run(context -> context.getBean(P2pTemplate.class)
                .request(MockNode.ACTIVE, "prices", "tea", Price.class)
                .toCompletableFuture()
                .cancel(true));

        assertThat(reply).isCancelled();
    }

    @Test
    void requestsWaitAsLongAsThePropertySays() {
        given(mock.messaging.request(any(), any(), any(), any(), eq(Duration.ofSeconds(3))))
                .willReturn(CompletableFuture.completedStage(UTF_8.encode("in time")));
        runner.withPropertyValues("barrel.p2p.messaging.request-timeout=3s")
                .run(context -> assertThat(context.getBean(P2pTemplate.class)
                                .request(MockNode.PASSIVE, "prices", "tea", String.class))
                        .isCompletedWithValue("in time"));
    }

    @Test
    void eachMemberThatIsThereRepliesOrFails() {
        Member suspect = new Member(
                MockNode.ACTIVE,
                7,
                MemberStatus.SUSPECT,
                MockNode.address(2),
                Map.of(),
                MockNode.START,
                null,
                null,
                null);
        List<Member> members = Stream.concat(mock.roster.members().stream(), Stream.of(suspect))
                .toList();
        given(mock.roster.members()).willReturn(members);
        MessagingException unreachable =
                new MessagingException(MessagingFailure.UNREACHABLE, MockNode.ACTIVE, "prices", "gone");
        reply.completeExceptionally(unreachable);
        given(mock.messaging.request(eq(MockNode.SELF), eq("prices"), any(), any(), any()))
                .willAnswer(call -> CompletableFuture.completedStage(UTF_8.encode("7")));

        runner.run(context -> {
            P2pTemplate template = context.getBean(P2pTemplate.class);

            assertThat(template.requestAll("prices", "tea", Integer.class, TIMEOUT))
                    .isCompletedWithValue(List.of(
                            new MemberReply<>(MockNode.SELF, 7, null),
                            new MemberReply<>(MockNode.ACTIVE, null, unreachable)));
            assertThat(template.requestAll("prices", "tea", TIMEOUT)
                            .toCompletableFuture()
                            .join())
                    .extracting(MemberReply::value)
                    .containsExactly(UTF_8.encode("7"), null);
        });
    }

    @Test
    void requestsAreObserved() {
        TestObservationRegistry registry = TestObservationRegistry.create();
        reply.complete(UTF_8.encode("7"));
        runner.withBean(ObservationRegistry.class, () -> registry).run(context -> {
            given(mock.messaging.request(any(), any(), any(), any(), any())).willReturn(reply);
            assertThat(context.getBean(P2pTemplate.class).request(MockNode.ACTIVE, "prices", "tea", int.class))
                    .isCompletedWithValue(7);
        });

        TestObservationRegistryAssert.assertThat(registry)
                .hasSingleObservationThat()
                .hasNameEqualTo("barrel.p2p.request")
                .hasBeenStopped();
    }

    @Test
    void templateBacksOffAndNeedsAConverterAndAWriter() {
        P2pTemplate own = new P2pTemplate(
                mock.gossip,
                mock.messaging,
                mock.roster,
                (value, type) -> UTF_8.encode("own"),
                (payload, type) -> payload,
                TIMEOUT);
        runner.withBean(P2pTemplate.class, () -> own)
                .run(context -> assertThat(context.getBean(P2pTemplate.class)).isSameAs(own));
        runner.withClassLoader(new FilteredClassLoader(JsonMapper.class))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(P2pTemplate.class));
        runner.withPropertyValues("barrel.p2p.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(P2pTemplate.class));
        runner.withClassLoader(new FilteredClassLoader(JsonMapper.class))
                .withBean(PayloadConverter.class, () -> (payload, type) -> payload)
                .withBean(PayloadWriter.class, () -> (value, type) -> UTF_8.encode("<" + value + ">"))
                .run(context -> {
                    context.getBean(P2pTemplate.class).publish("prices", 7);
                    assertThat(sent).isEqualTo("<7>");
                });
    }

    record Price(String item, int cents) {}

    static class Unwritable {

        public String getItem() {
            throw new IllegalStateException("none");
        }
    }
}
