package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.session.web.http.SessionRepositoryFilter.DEFAULT_ORDER;

import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.stomp.StompSessions;
import io.barrel.p2p.spring.boot.stomp.StompSessions.Outcome;
import io.barrel.p2p.spring.boot.stomp.UserOffline;
import io.barrel.p2p.spring.boot.stomp.UserOnline;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.stomp.StompCommand;
import org.springframework.messaging.simp.stomp.StompHeaderAccessor;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.web.http.SessionRepositoryFilter;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.messaging.SessionDisconnectEvent;

/** Presence, closing, logouts and headers, on two applications with real nodes and WebSockets. */
@Tag("long")
@Tag("extended")
class LivePagesTests {

    private static final MapSessionRepository SESSIONS = new MapSessionRepository(new ConcurrentHashMap<>());

    @TempDir
    Path directory;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<String> contacts = new ArrayList<>();
    private NodeApplication first;
    private NodeApplication second;

    @RestController
    static class Site implements WebSocketMessageBrokerConfigurer {

        final List<Object> presence = new CopyOnWriteArrayList<>();
        private final Set<Thread> loggingOut = ConcurrentHashMap.newKeySet();
        final List<SessionDisconnectEvent> insideLogout = new CopyOnWriteArrayList<>();
        private final ObjectProvider<SimpMessagingTemplate> template;

        Site(ObjectProvider<SimpMessagingTemplate> template) {
            this.template = template;
        }

        @Bean
        FilterRegistrationBean<?> springSession(@Value("${session-order:" + DEFAULT_ORDER + "}") int order) {
            FilterRegistrationBean<?> filter = new FilterRegistrationBean<>(new SessionRepositoryFilter<>(SESSIONS));
            filter.setOrder(order);
            filter.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC); // as in Spring Boot
            return filter;
        }

        @EventListener({UserOnline.class, UserOffline.class})
        void on(Object event) {
            presence.add(event);
            if (event.equals(new UserOnline("ben"))) {
                throw new IllegalStateException("a failure must not stop later events");
            }
        }

        @GetMapping("/login")
        void login(HttpServletRequest request) {
            request.getSession();
            request.changeSessionId();
        }

        @GetMapping("/logout")
        void logout(HttpServletRequest request) {
            invalidate(request.getSession());
        }

        private void invalidate(HttpSession session) {
            loggingOut.add(Thread.currentThread());
            session.invalidate();
            loggingOut.remove(Thread.currentThread());
        }

        /** Such a listener would run in the transaction of the logout. */
        @EventListener
        void onDisconnect(SessionDisconnectEvent event) {
            if (loggingOut.contains(Thread.currentThread())) {
                insideLogout.add(event);
            }
        }

        /** Tells an asynchronous request that the other filters have returned. */
        @Bean
        FilterRegistrationBean<Filter> outermost() {
            FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>((request, response, chain) -> {
                CompletableFuture<String> returned = new CompletableFuture<>();
                request.setAttribute("returned", returned);
                chain.doFilter(request, response);
                returned.complete("");
            });
            filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
            return filter;
        }

        /** Ahead of Spring Security, as for a logging context. */
        @Bean
        FilterRegistrationBean<Filter> early() {
            FilterRegistrationBean<Filter> filter = new FilterRegistrationBean<>((request, response, chain) -> {
                HttpServletRequest http = (HttpServletRequest) request;
                if (http.getRequestURI().equals("/logout-in-filter")) {
                    logout(http);
                    return;
                }
                request.setAttribute("held", http.getSession(false));
                chain.doFilter(request, response);
            });
            filter.setOrder(-200);
            return filter;
        }

        @GetMapping("/logout-held")
        void logoutHeld(HttpSession unused, @RequestAttribute HttpSession held) {
            invalidate(held);
        }

        @GetMapping("/logout-held-later")
        CompletableFuture<?> logoutHeldLater(
                @RequestAttribute HttpSession held, @RequestAttribute CompletableFuture<?> returned) {
            return logoutLater(held, returned);
        }

        @GetMapping("/logout-later")
        CompletableFuture<?> logoutLater(HttpSession session, @RequestAttribute CompletableFuture<?> returned) {
            return returned.thenRun(() -> invalidate(session));
        }

        @GetMapping("/logout-in-dispatch")
        CompletableFuture<ModelAndView> logoutInDispatch() {
            return CompletableFuture.completedFuture(new ModelAndView((model, request, response) -> logout(request)));
        }

        @MessageMapping("/room/{id}")
        void room(String text, SimpMessageHeaderAccessor headers) {
            template.getObject().convertAndSend("/topic/room", (Object) text, headers.getMessageHeaders());
        }

        @Override
        public void configureClientOutboundChannel(ChannelRegistration outbound) {
            outbound.interceptors(new ChannelInterceptor() {
                @Override
                public @Nullable Message<?> preSend(Message<?> message, MessageChannel channel) {
                    Object only = message.getHeaders().get("only");
                    String session = SimpMessageHeaderAccessor.getSessionId(message.getHeaders());
                    return only == null || ((Set<?>) only).contains(session) ? message : null;
                }
            });
        }
    }

    @BeforeEach
    void startTwo() {
        first = start();
        second = start();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private NodeApplication start() {
        return start(DEFAULT_ORDER);
    }

    private NodeApplication start(int sessionOrder) {
        NodeApplication application = keep(Chat.start(
                directory,
                "n" + contacts.size(),
                List.of(Chat.class, Site.class),
                "session-order=" + sessionOrder,
                "barrel.p2p.contact-nodes=" + String.join(",", contacts)));
        contacts.add(application.contact());
        return application;
    }

    private <T extends AutoCloseable> T keep(T closeable) {
        opened.push(closeable);
        return closeable;
    }

    private static List<Object> presence(NodeApplication application) {
        return application.context.getBean(Site.class).presence;
    }

    private static void awaitPresence(NodeApplication application, Object... events) {
        await().atMost(LONG_AWAIT_TIMEOUT)
                .untilAsserted(() -> assertThat(presence(application)).containsExactly(events));
    }

    private static void assertClosed(Tab... tabs) {
        for (Tab tab : tabs) {
            assertThat(tab.closed).succeedsWithin(LONG_AWAIT_TIMEOUT).matches(CloseStatus.POLICY_VIOLATION::equalsCode);
        }
    }

    /** Returns the cookie that a browser has afterwards. */
    private static String get(NodeApplication application, String path, String cookie) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(application.uri(path))
                .header("Cookie", cookie)
                .build();
        return HttpClient.newHttpClient()
                .send(request, BodyHandlers.discarding())
                .headers()
                .firstValue("Set-Cookie")
                .orElse(cookie)
                .split(";", -1)[0];
    }

    @Test
    void firstAndLastSessionAreAnnouncedOnEveryInstanceThatRan() throws Exception {
        Tab here = keep(Tab.open(first, "ada"));
        awaitPresence(second, new UserOnline("ada"));
        Tab there = keep(Tab.open(second, "ada"));
        NodeApplication third = start();
        assertThat(third.context.getBean(SimpUserRegistry.class).getUser("ada")).isNotNull();
        keep(Tab.open(third, "ben"));
        List<Object> ofThird = presence(third);
        awaitPresence(third, new UserOnline("ben"));
        awaitPresence(first, new UserOnline("ada"), new UserOnline("ben"));
        awaitPresence(second, new UserOnline("ada"), new UserOnline("ben"));

        third.close();
        awaitPresence(first, new UserOnline("ada"), new UserOnline("ben"), new UserOffline("ben"));
        awaitPresence(second, new UserOnline("ada"), new UserOnline("ben"), new UserOffline("ben"));
        here.close();
        there.close();

        for (NodeApplication each : List.of(first, second)) {
            awaitPresence(
                    each, new UserOnline("ada"), new UserOnline("ben"), new UserOffline("ben"), new UserOffline("ada"));
        }
        assertThat(ofThird).containsExactly(new UserOnline("ben"));
    }

    @Test
    void sessionsAreClosedWhereverTheyAre() throws Exception {
        Tab[] ada = {keep(Tab.open(first, "ada")), keep(Tab.open(second, "ada")), keep(Tab.open(second, "ada"))};
        Tab ben = keep(Tab.open(second, "ben"));
        Tab staying = keep(Tab.open(second, "ben"));
        StompSessions sessions = first.context.getBean(StompSessions.class);

        assertThat(sessions.closeUser("ada")).succeedsWithin(LONG_AWAIT_TIMEOUT).isEqualTo(new Outcome(3, Set.of()));
        assertThat(sessions.closeSession(ben.session))
                .succeedsWithin(LONG_AWAIT_TIMEOUT)
                .isEqualTo(new Outcome(1, Set.of()));
        assertThat(sessions.closeSession(ben.session))
                .succeedsWithin(LONG_AWAIT_TIMEOUT)
                .isEqualTo(new Outcome(0, Set.of()));

        assertClosed(ada);
        assertClosed(ben);
        first.context.getBean(SimpMessagingTemplate.class).convertAndSend("/topic/news", "end");
        assertThat(staying.untilEnd()).isEmpty();
    }

    @Test
    void instanceThatMissedACloseDisconnectsItsClientsWhenItIsBack() {
        Tab ada = keep(Tab.open(second, "ada"));
        awaitPresence(first, new UserOnline("ada"));
        second.node().stop();
        awaitPresence(first, new UserOnline("ada"), new UserOffline("ada"));

        assertThat(first.context.getBean(StompSessions.class).closeUser("ada"))
                .succeedsWithin(LONG_AWAIT_TIMEOUT)
                .matches(outcome -> outcome.closed() == 0);
        second.node().start();

        assertThat(ada.closed).succeedsWithin(LONG_AWAIT_TIMEOUT);
    }

    @Test
    void frameReachesARemoteSessionAndOneForNobodyIsDropped() {
        Tab there = keep(Tab.open(second, "ada"));
        awaitPresence(first, new UserOnline("ada"));

        for (String session : List.of("nobody", there.session)) {
            StompHeaderAccessor error = StompHeaderAccessor.create(StompCommand.ERROR);
            error.setSessionId(session);
            Message<byte[]> frame = MessageBuilder.createMessage(new byte[0], error.getMessageHeaders());
            assertThat(first.context
                            .getBean("clientOutboundChannel", MessageChannel.class)
                            .send(frame))
                    .isTrue();
        }

        assertThat(there.closed).succeedsWithin(LONG_AWAIT_TIMEOUT).matches(CloseStatus.PROTOCOL_ERROR::equalsCode);
        assertThat(first.json("/p2p/problems").toString()).doesNotContain("stomp");
    }

    @Test
    void logoutClosesTheSocketsOfThatLoginOnly() throws Exception {
        String before = get(first, "/login", "none=none");
        Tab beforeNewId = keep(new Tab(second, "/socket?ada", before));
        String login = get(first, "/login", before);
        Tab here = keep(new Tab(first, "/socket?ada", login));
        Tab atRoot = keep(new Tab(second, "/?ada", login));
        Tab sockJs = keep(new Tab(second, "/sockjs/1/a/websocket", login));
        Tab otherLogin = keep(new Tab(second, "/socket?ada", get(second, "/login", "none=none")));
        otherLogin.send("CONNECT\naccept-version:1.2", "");
        awaitPresence(first, new UserOnline("ada"));
        assertThat(login).isNotEqualTo(before);
        assertThat(beforeNewId.closed).isNotDone();

        get(first, "/logout", login);

        assertClosed(beforeNewId, here, atRoot);
        assertThat(first.context.getBean(Site.class).insideLogout).isEmpty();
        assertThat(sockJs.closed).succeedsWithin(LONG_AWAIT_TIMEOUT);
        assertThat(first.context.getBean(StompSessions.class).closeUser("ada"))
                .succeedsWithin(LONG_AWAIT_TIMEOUT)
                .isEqualTo(new Outcome(1, Set.of()));
    }

    @Test
    void logoutClosesItsSocketsOnAnyThreadAndInAnyFilter() throws Exception {
        assertLogsOut(
                first,
                "/logout-later",
                "/logout-in-dispatch",
                "/logout-held",
                "/logout-held-later",
                "/logout-in-filter");
    }

    @Test
    void logoutClosesItsSocketsIfTheFilterOfSpringSessionHasBeenMoved() throws Exception {
        assertLogsOut(start(-300), "/logout", "/logout-later", "/logout-in-dispatch", "/logout-held");
    }

    private void assertLogsOut(NodeApplication application, String... paths) throws Exception {
        for (String path : paths) {
            String login = get(application, "/login", "none=none");
            Tab here = keep(new Tab(application, "/socket?here" + path, login));
            here.send("CONNECT\naccept-version:1.2", "");
            Tab there = keep(new Tab(second, "/socket?there" + path, login));
            there.send("CONNECT\naccept-version:1.2", "");
            List<UserOnline> both = List.of(new UserOnline("here" + path), new UserOnline("there" + path));
            await().atMost(LONG_AWAIT_TIMEOUT).until(() -> presence(application).containsAll(both));

            get(application, path, login);

            assertClosed(here, there);
            assertThat(application.context.getBean(Site.class).insideLogout).isEmpty();
        }
    }

    @Test
    void messageTravelsWithAllItsHeadersOrStaysOnItsInstance() throws Exception {
        Tab staff = keep(Tab.open(second, "ada"));
        Tab visitor = keep(Tab.open(second, "eve"));
        Tab here = keep(Tab.open(first, "ben"));
        SimpMessagingTemplate template = first.context.getBean(SimpMessagingTemplate.class);

        for (Map.Entry<String, Object> header : List.of(
                Map.<String, Object>entry("only", Set.of(staff.session)),
                Map.<String, Object>entry("order", new UUID(1, 2)),
                Map.<String, Object>entry("due", Instant.EPOCH))) {
            SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
            headers.setHeader(header.getKey(), header.getValue());
            headers.setUser(() -> "root");
            headers.setLeaveMutable(true);
            template.convertAndSend("/topic/memo", (Object) header.getKey(), headers.getMessageHeaders());
        }
        template.convertAndSend("/topic/memo", "end");

        assertThat(staff.untilEnd()).containsExactly("only", "order");
        assertThat(visitor.untilEnd()).containsExactly("order");
        assertThat(here.untilEnd()).containsExactly("order", "due");
        here.send("SEND\ndestination:/room/7", "with Spring's headers");
        assertThat(visitor.next()).isEqualTo("with Spring's headers");
        assertThat(first.json("/p2p/problems").toString())
                .contains("1 failed STOMP message", "/topic/memo", "header due holds a java.time.Instant");
    }
}
