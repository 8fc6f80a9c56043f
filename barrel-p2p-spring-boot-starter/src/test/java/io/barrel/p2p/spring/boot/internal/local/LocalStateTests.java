package io.barrel.p2p.spring.boot.internal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.BarrelP2pConfig;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.spring.boot.leader.LeaderOnly;
import io.barrel.p2p.test.InMemoryCluster;
import io.barrel.p2p.test.P2pTest;
import jakarta.servlet.http.HttpSessionBindingEvent;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.graphql.execution.GraphQlSource;
import org.springframework.mock.web.MockHttpSession;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.core.session.SessionRegistryImpl;
import org.springframework.security.web.context.SecurityContextHolderFilter;
import org.springframework.web.reactive.handler.SimpleUrlHandlerMapping;
import org.springframework.web.reactive.socket.WebSocketHandler;
import org.springframework.web.server.WebSession;
import org.springframework.web.server.session.DefaultWebSessionManager;
import org.springframework.web.socket.handler.TextWebSocketHandler;
import org.springframework.web.socket.server.support.WebSocketHandlerMapping;
import org.springframework.web.socket.server.support.WebSocketHttpRequestHandler;

class LocalStateTests {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withBean(
                    BarrelP2p.class,
                    () -> BarrelP2p.create(BarrelP2pConfig.builder().build()))
            .withBean(LocalState.class);

    private final ApplicationContextRunner withInvoices = runner.withBean("invoices", Invoices.class);

    private static List<String> findings(ApplicationContext context) {
        Problems problems = context.getBean(BarrelP2p.class).problems();
        assertThat(problems.current())
                .extracting(problem -> problem.code().id())
                .doesNotContain("check_failed");
        return problems.advice().stream()
                .map(Problem::subject)
                .map(String::valueOf)
                .toList();
    }

    @Test
    void withoutSchedulingAllMethodsAreNamedUnlessDisabled() {
        withInvoices.run(context -> {
            assertThat(findings(context))
                    .containsExactlyInAnyOrder(
                            "invoices.inherited", "invoices.composed", "invoices.repeated", "invoices.locked");
            assertThat(context.getBean(BarrelP2p.class).problems().current())
                    .extracting(Problem::subject)
                    .contains("invoices.onLeader");
        });
    }

    @Test
    void scheduledMethodsAreReportedUnlessGuardedOrDisabled() {
        withInvoices
                .withUserConfiguration(Scheduling.class, Locking.class)
                .run(context -> assertThat(findings(context))
                        .containsExactlyInAnyOrder("invoices.inherited", "invoices.composed", "invoices.repeated"));
    }

    @Test
    void schedulerLockGuardsNothingUnlessEnabled() {
        withInvoices
                .withUserConfiguration(Scheduling.class)
                .run(context -> assertThat(findings(context)).contains("invoices.locked"));
    }

    @Test
    void methodBehindAnInterfaceProxyIsReported() {
        withInvoices
                .withUserConfiguration(Scheduling.class, Proxies.class)
                .run(context -> assertThat(findings(context)).contains("report.run"));
    }

    @Test
    void lazyBeanIsNotCreatedAndIsReportedOnceItExists() {
        runner.withUserConfiguration(LazyRegistry.class).run(context -> {
            assertThat(findings(context)).isEmpty();
            assertThat(context.getBeanFactory().containsSingleton("registry")).isFalse();

            context.getBean("registry");

            assertThat(findings(context)).containsExactly("session-registry");
        });
    }

    @Test
    void servletSessionsAreReportedOnceOneHoldsMoreThanASavedRequest() {
        runner.run(context -> {
            ServletSessions listener = new ServletSessions(context.getBean(LocalState.class));
            MockHttpSession session = new MockHttpSession();

            listener.attributeAdded(new HttpSessionBindingEvent(session, "SPRING_SECURITY_SAVED_REQUEST"));
            assertThat(findings(context)).isEmpty();

            listener.attributeAdded(new HttpSessionBindingEvent(session, "basket"));
            assertThat(findings(context)).containsExactly("http-sessions");
        });
    }

    @Test
    void webSessionsAreReportedFromTheFirstOneOn() {
        DefaultWebSessionManager manager = new DefaultWebSessionManager();
        runner.withBean(DefaultWebSessionManager.class, () -> manager).run(context -> {
            assertThat(findings(context)).isEmpty();

            WebSession session = Objects.requireNonNull(
                    manager.getSessionStore().createWebSession().block());
            session.getAttributes().put("basket", "tea");
            session.save().block();
            assertThat(findings(context)).containsExactly("http-sessions");

            session.invalidate().block();
            assertThat(findings(context)).containsExactly("http-sessions");
        });
    }

    @Test
    void plainWebSocketHandlerIsReportedButNoOtherMapping() {
        Supplier<WebSocketHandlerMapping> sockets = () -> {
            WebSocketHandlerMapping mapping = new WebSocketHandlerMapping();
            mapping.setUrlMap(Map.of("/", new WebSocketHttpRequestHandler(new TextWebSocketHandler())));
            return mapping;
        };
        WebSocketHandler reactive = session -> session.close();

        runner.withBean("webSocketHandlerMapping", WebSocketHandlerMapping.class, sockets)
                .run(context -> assertThat(findings(context)).containsExactly("websocket-handler"));
        runner.withBean(SimpleUrlHandlerMapping.class, () -> new SimpleUrlHandlerMapping(Map.of("/raw", reactive)))
                .run(context -> assertThat(findings(context)).containsExactly("websocket-handler"));
        runner.withBean("stompWebSocketHandlerMapping", WebSocketHandlerMapping.class, sockets)
                .withBean("webSocketHandlerMapping", WebSocketHandlerMapping.class)
                .withBean(
                        SimpleUrlHandlerMapping.class,
                        () -> new SimpleUrlHandlerMapping(Map.of("/files", new Object())))
                .run(context -> assertThat(findings(context)).isEmpty());
    }

    @Test
    void graphQlIsReportedOnlyWithSubscriptions() {
        String query = "type Query { price: Int }";

        runner.withBean(GraphQlSource.class, () -> graphQl(query))
                .run(context -> assertThat(findings(context)).isEmpty());
        runner.withBean(GraphQlSource.class, () -> graphQl(query + " type Subscription { prices: Int }"))
                .run(context -> assertThat(findings(context)).containsExactly("graphql-subscriptions"));
    }

    private static GraphQlSource graphQl(String schema) {
        return GraphQlSource.schemaResourceBuilder()
                .schemaResources(new ByteArrayResource(schema.getBytes(StandardCharsets.UTF_8)))
                .build();
    }

    @Test
    void nativeImageMayReadTheLibrariesThatArePresent() {
        RuntimeHints hints = new RuntimeHints();

        new LocalState.Hints().registerHints(hints, getClass().getClassLoader());

        assertThat(RuntimeHintsPredicates.reflection()
                        .onFieldAccess(SecurityContextHolderFilter.class, "securityContextRepository"))
                .accepts(hints);
    }

    @Nested
    @P2pTest(virtualTime = true)
    @SpringBootTest(classes = Application.class)
    @ExtendWith(OutputCaptureExtension.class)
    class InASpringTest {

        @Test
        void findingIsListedButNotLogged(
                @Autowired ApplicationContext context, @Autowired InMemoryCluster cluster, CapturedOutput output) {
            context.getBean("registry");
            cluster.add();
            cluster.advance(Duration.ofMinutes(1));

            assertThat(OtherInstances.exist(context.getBean(BarrelP2p.class))).isTrue();
            assertThat(findings(context)).containsExactly("session-registry");
            assertThat(output).doesNotContain("local_state");
        }
    }

    @EnableAutoConfiguration
    @Import(LazyRegistry.class)
    static class Application {}

    @EnableScheduling
    static class Scheduling {}

    @EnableSchedulerLock(defaultLockAtMostFor = "1m")
    static class Locking {

        @Bean
        LockProvider locks() {
            return mock(LockProvider.class);
        }
    }

    @EnableAsync
    static class Proxies {

        @Bean
        Runnable report() {
            return new Runnable() {
                @Async
                @Scheduled(cron = "@yearly")
                @Override
                public void run() {}
            };
        }
    }

    static class LazyRegistry {

        @Bean
        @Lazy
        SessionRegistryImpl registry() {
            return new SessionRegistryImpl();
        }
    }

    @Scheduled(cron = "@yearly")
    @Retention(RetentionPolicy.RUNTIME)
    @interface Yearly {}

    static class Base {

        @Yearly
        void inherited() {}
    }

    static class Invoices extends Base {

        @Yearly
        void composed() {}

        @Scheduled(cron = "@yearly")
        @Scheduled(cron = "@monthly")
        void repeated() {}

        @Scheduled(cron = "-")
        void disabled() {}

        @Yearly
        @SchedulerLock(name = "locked")
        void locked() {}

        @Yearly
        @LeaderOnly("invoices")
        void onLeader() {}
    }
}
