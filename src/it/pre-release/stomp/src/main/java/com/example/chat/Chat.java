package com.example.chat;

import java.security.Principal;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.messaging.handler.annotation.DestinationVariable;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.messaging.simp.annotation.SendToUser;
import org.springframework.messaging.simp.annotation.SubscribeMapping;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Chat {

    private final SimpMessagingTemplate template;
    private final SimpUserRegistry registry;

    Chat(SimpMessagingTemplate template, SimpUserRegistry registry) {
        this.template = template;
        this.registry = registry;
    }

    @MessageMapping("/say")
    @SendTo("/topic/room")
    String say(String text, Principal user) {
        return user.getName() + ": " + text;
    }

    @MessageMapping("/whisper/{to}")
    void whisper(@DestinationVariable String to, String text, Principal user) {
        template.convertAndSendToUser(to, "/queue/inbox", user.getName() + " whispers: " + text);
    }

    @MessageMapping("/all-tabs")
    @SendToUser("/queue/inbox")
    Map<String, String> toAllTabs(String text) {
        return Map.of("note", text);
    }

    @MessageMapping("/this-tab")
    @SendToUser(destinations = "/queue/inbox", broadcast = false)
    String toThisTab(String text) {
        return text;
    }

    @SubscribeMapping("/welcome")
    String welcome(Principal user) {
        return "welcome, " + user.getName();
    }

    @SubscribeMapping("/session")
    String session(@Header String simpSessionId) {
        return simpSessionId;
    }

    /** Publishes each line as a message. */
    @PostMapping("/publish")
    String publish(String to, @RequestBody String text) {
        text.lines().forEach(line -> template.convertAndSend(to, line));
        return "published";
    }

    @PostMapping("/urgent")
    void urgent(@RequestBody String text) {
        template.convertAndSend("/topic/room", text, Map.<String, Object>of("priority", 9));
    }

    @PostMapping("/tell")
    void tell(String user, String session, @RequestBody String text) {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();
        headers.setSessionId(session);
        headers.setLeaveMutable(true);
        template.convertAndSendToUser(user, "/queue/inbox", text, headers.getMessageHeaders());
    }

    /** The user, session and destination of each subscription. */
    @GetMapping("/subscriptions")
    String subscriptions() {
        return registry.getUsers().stream()
                .flatMap(user -> user.getSessions().stream())
                .flatMap(session -> session.getSubscriptions().stream()
                        .map(subscription -> String.join(
                                " ", session.getUser().getName(), session.getId(), subscription.getDestination())))
                .collect(Collectors.joining("\n"));
    }
}
