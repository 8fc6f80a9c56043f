package io.barrel.p2p.spring.boot.jdbc.released;

import io.barrel.p2p.spring.boot.stomp.StompSessions;
import jakarta.servlet.http.HttpSession;
import java.security.Principal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.session.MapSession;
import org.springframework.session.MapSessionRepository;
import org.springframework.session.config.annotation.web.http.EnableSpringHttpSession;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

/** The STOMP endpoint of the {@link Ledger}. A {@link Browser} names its user in the query of the handshake. */
@RestController
@EnableWebSocketMessageBroker
@EnableSpringHttpSession
class Inbox implements WebSocketMessageBrokerConfigurer {

    private final ApplicationContext context;

    Inbox(ApplicationContext context) {
        this.context = context;
    }

    /** Stands in for a repository that the instances share: each of them knows every session. */
    @Bean
    static MapSessionRepository sessions() {
        return new MapSessionRepository(new ConcurrentHashMap<>()) {
            @Override
            public MapSession findById(String id) {
                return new MapSession(id);
            }
        };
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry endpoints) {
        endpoints.addEndpoint("/socket").setHandshakeHandler(new DefaultHandshakeHandler() {
            @Override
            protected Principal determineUser(
                    ServerHttpRequest request, WebSocketHandler handler, Map<String, Object> attributes) {
                return request.getURI()::getQuery;
            }
        });
    }

    /** Without a pool, the broker knows a subscription before the registry lists it. */
    @Override
    public void configureClientInboundChannel(ChannelRegistration channel) {
        channel.executor(new SyncTaskExecutor());
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
        broker.enableSimpleBroker("/queue");
    }

    @PostMapping("/logout")
    void logOut(HttpSession session) {
        session.invalidate();
    }

    boolean hasSubscribed(String user) {
        return !context.getBean(SimpUserRegistry.class)
                .findSubscriptions(each -> each.getSession().getUser().getName().equals(user))
                .isEmpty();
    }

    String notify(String user, String text) {
        context.getBean(SimpMessagingTemplate.class).convertAndSendToUser(user, "/queue/inbox", text);
        return "";
    }

    String ban(String user) {
        StompSessions.Outcome outcome = context.getBean(StompSessions.class)
                .closeUser(user)
                .toCompletableFuture()
                .join();
        return outcome.closed() + " closed, " + outcome.unconfirmed() + " unconfirmed";
    }
}
