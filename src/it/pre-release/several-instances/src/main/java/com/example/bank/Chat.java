package com.example.bank;

import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.messaging.simp.config.MessageBrokerRegistry;
import org.springframework.web.socket.config.annotation.EnableWebSocketMessageBroker;
import org.springframework.web.socket.config.annotation.StompEndpointRegistry;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

@Configuration
@EnableWebSocketMessageBroker
class Chat implements WebSocketMessageBrokerConfigurer {

    private final boolean relay;

    Chat(Environment environment) {
        this.relay = environment.matchesProfiles("relay");
    }

    @Override
    public void registerStompEndpoints(StompEndpointRegistry endpoints) {
        endpoints.addEndpoint("/socket");
    }

    @Override
    public void configureMessageBroker(MessageBrokerRegistry broker) {
        if (relay) {
            // The tests run no broker.
            broker.enableStompBrokerRelay("/topic").setAutoStartup(false);
        } else {
            broker.enableSimpleBroker("/topic");
        }
    }
}
