package io.barrel.p2p.spring.boot.example;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.Traces;
import io.barrel.p2p.spring.boot.example.CancellationController.Orders;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pHandler;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.spring.boot.schedule.ReminderListener;
import io.barrel.p2p.spring.boot.service.P2pClients;
import io.barrel.p2p.spring.boot.service.P2pService;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.MDC;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authorization.method.AuthorizationManagerBeforeMethodInterceptor;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Checks the table and the example of docs/how-to/context.md. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContextPageTests {

    private static final String BAGGAGE = "baggage";

    private final Authentication ann = new TestingAuthenticationToken("ann", "", "ROLE_ADMIN");
    private final TransactionTemplate transactions =
            new TransactionTemplate(new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

    @SuppressWarnings("NullAway.Init")
    private NodeApplication there;

    @SuppressWarnings("NullAway.Init")
    private NodeApplication here;

    @BeforeAll
    void start(@TempDir Path directory) {
        there = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Shared.class, Receiver.class, Guarded.class),
                directory.resolve("there"));
        here = NodeApplication.start(
                WebApplicationType.NONE,
                List.of(Shared.class, CancellationController.class),
                directory.resolve("here"),
                "barrel.p2p.contact-nodes=" + there.contact());
        await().atMost(AWAIT_TIMEOUT)
                .untilAsserted(
                        () -> assertThat(here.node().services().services()).contains("orders", "guarded"));
    }

    @AfterAll
    void stop() {
        here.close();
        there.close();
    }

    @BeforeEach
    void enter() {
        here.node().problems().clear(ProblemCode.GUARANTEE_WEAKENED, BAGGAGE);
        SecurityContextHolder.getContext().setAuthentication(ann);
        MDC.put("request", "17");
        MDC.put(BAGGAGE, "tenant=acme");
    }

    @AfterEach
    void leave() {
        SecurityContextHolder.clearContext();
        MDC.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "request", "message", "broadcast"})
    void onlyTraceAndBaggageFollowToAnotherNodeOrTheSame(String kind) {
        for (NodeApplication from : List.of(here, there)) {
            String trace = send(kind, from);

            assertThat(received()).isEqualTo(new Seen(trace, "tenant=acme", null, null, false));
            assertThat(from.node().problems().current()).noneMatch(problem -> BAGGAGE.equals(problem.subject()));
        }
    }

    @Test
    void nothingFollowsAReminder() {
        String trace = send("reminder", there);

        Seen seen = received();
        assertThat(seen.trace()).isNotEqualTo(trace);
        assertThat(seen).isEqualTo(new Seen(seen.trace(), null, null, null, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"call", "request", "message", "broadcast"})
    void baggageThatIsTooLargeStaysBehindAndIsReportedWithoutItsValue(String kind) {
        MDC.put(BAGGAGE, "secret".repeat(700));

        String trace = send(kind, here);

        assertThat(received()).isEqualTo(new Seen(trace, null, null, null, false));
        assertThat(here.node().problems().current()).anySatisfy(problem -> {
            assertThat(problem.code()).isEqualTo(ProblemCode.GUARANTEE_WEAKENED);
            assertThat(problem.cause()).contains("header baggage", "4096 bytes").doesNotContain("secret");
        });
    }

    @Test
    void securedServiceRefusesAnAdministrator() {
        assertThatExceptionOfType(RemoteErrorException.class)
                .isThrownBy(() -> client(here, "guarded").cancel("17", "ann"))
                .withMessageContaining("AuthenticationCredentialsNotFoundException");
    }

    @Test
    void controllerChecksTheUserAndPassesItOn() {
        CancellationController controller = here.context.getBean(CancellationController.class);
        assertThat(controller.cancel("17", ann)).isEqualTo("17 cancelled by ann");

        Authentication bob = new TestingAuthenticationToken("bob", "", "ROLE_USER");
        SecurityContextHolder.getContext().setAuthentication(bob);
        assertThatExceptionOfType(AccessDeniedException.class).isThrownBy(() -> controller.cancel("17", bob));
    }

    /** Sends in a transaction and in a new trace, which it returns. */
    private String send(String kind, NodeApplication from) {
        there.context.getBean(Receiver.class).seen = new CompletableFuture<>();
        P2pTemplate template = from.context.getBean(P2pTemplate.class);
        P2pReminders reminders = from.context.getBean(P2pReminders.class);
        Observation request = Observation.createNotStarted("test", from.context.getBean(ObservationRegistry.class));
        request.observe(() -> transactions.executeWithoutResult(status -> {
            assertThat(Seen.now()).hasNoNullFieldsOrProperties().matches(Seen::transaction);
            switch (kind) {
                case "call" -> client(from, "orders").cancel("17", "ann");
                case "request" -> template.request(there.name(), "orders", "17", String.class);
                case "message" -> template.send(there.name(), "orders", "17");
                case "broadcast" -> template.publish("orders", "17");
                case "reminder" -> reminders.schedule("orders", "17", Reminder.in(Duration.ZERO), "17");
                default -> throw new IllegalArgumentException(kind);
            }
        }));
        return request.getContext().getRequired(Traces.KEY);
    }

    private Seen received() {
        CompletableFuture<Seen> seen = there.context.getBean(Receiver.class).seen;
        assertThat(seen).succeedsWithin(AWAIT_TIMEOUT);
        return seen.join();
    }

    private static Orders client(NodeApplication from, String service) {
        return from.context.getBean(P2pClients.class).client(Orders.class, service);
    }

    /** The rows of the table. */
    record Seen(
            @Nullable String trace,
            @Nullable String baggage,
            @Nullable String mdc,
            @Nullable Authentication login,
            boolean transaction) {

        static Seen now() {
            return new Seen(
                    Traces.current(),
                    MDC.get(BAGGAGE),
                    MDC.get("request"),
                    SecurityContextHolder.getContext().getAuthentication(),
                    TransactionSynchronizationManager.isActualTransactionActive());
        }
    }

    @P2pService("orders")
    static class Receiver implements Orders {

        volatile CompletableFuture<Seen> seen = new CompletableFuture<>();

        @P2pHandler("orders")
        @P2pListener("orders")
        @ReminderListener("orders")
        void on(String order) {
            seen.complete(Seen.now());
        }

        @Override
        public String cancel(String order, String user) {
            on(order);
            return order + " cancelled by " + user;
        }
    }

    @P2pService("guarded")
    static class Guarded implements Orders {

        @Override
        @PreAuthorize("hasRole('ADMIN')")
        public String cancel(String order, String user) {
            return order;
        }
    }

    @Import({Traces.class, Baggage.class})
    static class Shared {

        @Bean
        @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
        static Advisor methodSecurity() {
            return AuthorizationManagerBeforeMethodInterceptor.preAuthorize();
        }
    }

    /** Carries one entry of the MDC in a header, as a tracer does with a correlation field. */
    @SuppressWarnings("unchecked")
    static class Baggage implements ObservationHandler<Observation.Context> {

        @Override
        public void onStart(Observation.Context context) {
            String baggage = MDC.get(BAGGAGE);
            if (context instanceof SenderContext && baggage != null) {
                SenderContext<Object> sender = (SenderContext<Object>) context;
                sender.getSetter().set(sender.getCarrier(), BAGGAGE, baggage);
            }
        }

        @Override
        public void onScopeOpened(Observation.Context context) {
            if (context instanceof ReceiverContext) {
                ReceiverContext<Object> receiver = (ReceiverContext<Object>) context;
                MDC.put(BAGGAGE, receiver.getGetter().get(requireNonNull(receiver.getCarrier()), BAGGAGE));
            }
        }

        @Override
        public void onScopeClosed(Observation.Context context) {
            if (context instanceof ReceiverContext) {
                MDC.remove(BAGGAGE);
            }
        }

        @Override
        public boolean supportsContext(Observation.Context context) {
            return true;
        }
    }
}
