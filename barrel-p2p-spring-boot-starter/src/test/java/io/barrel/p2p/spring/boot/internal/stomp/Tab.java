package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.spring.boot.NodeApplication;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketHttpHeaders;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.client.standard.StandardWebSocketClient;
import org.springframework.web.socket.handler.TextWebSocketHandler;

/** A client of {@link Chat} that has subscribed to all topics and to its user's queues. */
final class Tab extends TextWebSocketHandler implements AutoCloseable {

    final CompletableFuture<CloseStatus> closed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> connected = new CompletableFuture<>();
    private final BlockingQueue<String> bodies = new LinkedBlockingQueue<>();
    private final WebSocketSession socket;
    String session = "";

    /** Sends CONNECT only. */
    Tab(NodeApplication application, String user) {
        this(application, "/socket?" + user, "none=none");
        send("CONNECT\naccept-version:1.2", "");
    }

    /** Sends nothing. */
    Tab(NodeApplication application, String path, String cookie) {
        WebSocketHttpHeaders headers = new WebSocketHttpHeaders();
        headers.add("Cookie", cookie);
        socket = new StandardWebSocketClient()
                .execute(
                        this,
                        headers,
                        URI.create(application.uri(path).toString().replace("http:", "ws:")))
                .join();
    }

    /** Waits for CONNECTED, which the answer to a later frame could overtake. */
    static Tab connect(NodeApplication application, String user) {
        Tab tab = new Tab(application, user);
        await().atMost(LONG_AWAIT_TIMEOUT).until(tab.connected::isDone);
        return tab;
    }

    static Tab open(NodeApplication application, String user) {
        Tab tab = connect(application, user);
        String id = UUID.randomUUID().toString();
        tab.send("SUBSCRIBE\nid:topics\ndestination:/topic/**", "");
        tab.send("SUBSCRIBE\nid:clock\ndestination:/private/queue/clock", "");
        tab.send("SUBSCRIBE\ndestination:/private/queue/inbox\nid:" + id, "");
        SimpUserRegistry users = application.context.getBean(SimpUserRegistry.class);
        tab.session = await().atMost(LONG_AWAIT_TIMEOUT)
                .until(() -> users.findSubscriptions(each -> each.getId().equals(id)), found -> !found.isEmpty())
                .iterator()
                .next()
                .getSession()
                .getId();
        return tab;
    }

    void send(String head, String body) {
        try {
            socket.sendMessage(new TextMessage(head + "\n\n" + body + "\0"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The bodies that arrive before "end". */
    List<String> untilEnd() throws InterruptedException {
        List<String> received = new ArrayList<>();
        for (String body = next(); !body.equals("end"); body = next()) {
            received.add(body);
        }
        return received;
    }

    String next() throws InterruptedException {
        return Objects.requireNonNull(
                bodies.poll(LONG_AWAIT_TIMEOUT.toSeconds(), TimeUnit.SECONDS), "no message arrived");
    }

    @Override
    protected void handleTextMessage(WebSocketSession from, TextMessage message) {
        String frame = message.getPayload();
        if (!connected.complete(true)) {
            bodies.add(frame.substring(frame.indexOf("\n\n") + 2, frame.length() - 1));
        }
    }

    @Override
    public void afterConnectionClosed(WebSocketSession from, CloseStatus status) {
        closed.complete(status);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
