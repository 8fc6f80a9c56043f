package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.spring.boot.NodeApplication;
import java.nio.file.Path;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketTransportRegistration;
import org.springframework.web.socket.server.support.DefaultHandshakeHandler;

/** An application with STOMP. A client names its user in the query of the handshake. */
@EnableWebSocketMessageBroker
class Chat implements WebSocketMessageBrokerConfigurer {

    private final boolean relay;

    Chat(Environment environment) {
        this.relay = environment.containsProperty("relay");
    }

    static NodeApplication start(Path directory, String name, String... properties) {
        return start(directory, name, List.of(Chat.class), properties);
    }

    static NodeApplication start(Path directory, String name, List<Class<?>> sources, String... properties) {
        Stream<String> common = Stream.of(
                "spring.application.name=chat", "barrel.p2p.node-name=chat@" + name, "barrel.p2p.stomp.enabled=true");
        return NodeApplication.start(
                WebApplicationType.SERVLET,
                sources,
                directory.resolve(name),
                Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
    }

    /** As spring-boot-websocket does. */
    @Bean
    static LazyInitializationExcludeFilter eagerEndpoints() {
        return (name, definition, type) -> name.equals("stompWebSocketHandlerMapping");
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry endpoints) {
        endpoints.addEndpoint("/sockjs").withSockJS();
        endpoints.addEndpoint("/socket", "/").setHandshakeHandler(new DefaultHandshakeHandler() {
            @Override
            protected Principal determineUser(
                    ServerHttpRequest request, WebSocketHandler handler, Map<String, Object> attributes) {
                String user = request.getURI().getQuery();
                return () -> user;
            }
        });
    }

    /** Without a pool, the frames of a client are handled in order. */
    @Override
    public void configureClientInboundChannel(ChannelRegistration channel) {
        channel.executor(new SyncTaskExecutor());
    }

    /** By default, Spring disconnects a client that falls 512 KiB behind in a burst. */
    @Override
    public void configureWebSocketTransport(WebSocketTransportRegistration transport) {
        transport.setSendBufferSizeLimit(16 << 20);
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
        broker.setPreservePublishOrder(true).setUserDestinationPrefix("/private");
        if (relay) {
            broker.enableStompBrokerRelay("/topic")
                    .setUserRegistryBroadcast("/topic/users")
                    .setAutoStartup(false);
        } else {
            broker.enableSimpleBroker("/topic", "/queue");
        }
    }
}
