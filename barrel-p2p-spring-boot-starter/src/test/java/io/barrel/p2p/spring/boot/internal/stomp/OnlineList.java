package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.spring.boot.stomp.UserOffline;
import io.barrel.p2p.spring.boot.stomp.UserOnline;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.MessageHandler;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageSendingOperations;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.SimpleBrokerMessageHandler;
import org.springframework.messaging.simp.config.ChannelRegistration;
import org.springframework.messaging.simp.user.SimpUser;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.messaging.support.ExecutorChannelInterceptor;
import org.springframework.stereotype.Component;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;

@Component
class OnlineList implements WebSocketMessageBrokerConfigurer, ExecutorChannelInterceptor {

    private final SimpUserRegistry users;
    private final SimpMessageSendingOperations template;

    // @Lazy, because Spring creates these beans after its configurers.
    OnlineList(@Lazy SimpUserRegistry users, @Lazy SimpMessageSendingOperations template) {
        this.users = users;
        this.template = template;
    }

    @EventListener({UserOnline.class, UserOffline.class})
    synchronized void update() {
        List<String> names =
                users.getUsers().stream().map(SimpUser::getName).sorted().toList();
        template.convertAndSend("/topic/online", names);
    }

    @Override
    public void configureClientInboundChannel(ChannelRegistration channel) {
        channel.interceptors(this);
    }

    @Override
    public void afterMessageHandled(
            Message<?> message, MessageChannel channel, MessageHandler handler, @Nullable Exception failure) {
        SimpMessageHeaderAccessor frame = SimpMessageHeaderAccessor.wrap(message);
        if (handler instanceof SimpleBrokerMessageHandler
                && frame.getMessageType() == SimpMessageType.SUBSCRIBE
                && "/topic/online".equals(frame.getDestination())) {
            update();
        }
    }
}
