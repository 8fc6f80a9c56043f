package io.barrel.p2p.spring.boot.internal.stomp;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;
import static org.springframework.web.socket.CloseStatus.POLICY_VIOLATION;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;
import org.springframework.messaging.simp.SimpAttributes;
import org.springframework.messaging.simp.SimpAttributesContextHolder;
import org.springframework.web.socket.TextMessage;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.WebSocketTransportRegistration;
import org.springframework.web.socket.messaging.StompSubProtocolHandler;
import org.springframework.web.socket.messaging.SubProtocolHandler;

class OpenSocketsTests {

    private final OpenSockets sockets = new OpenSockets();
    private final WebSocketHandler stomp = mock(WebSocketHandler.class);
    private final WebSocketHandler endpoint = new Transport().decorate();

    private final class Transport extends WebSocketTransportRegistration {

        WebSocketHandler decorate() {
            sockets.configureWebSocketTransport(this);
            return getDecoratorFactories().get(0).decorate(stomp);
        }
    }

    private WebSocketSession open(String id) throws Exception {
        WebSocketSession socket = mock(WebSocketSession.class);
        when(socket.getId()).thenReturn(id);
        when(socket.isOpen()).thenReturn(true);
        when(socket.getAttributes()).thenReturn(new ConcurrentHashMap<>());
        endpoint.afterConnectionEstablished(socket);
        return socket;
    }

    @Test
    void stalledClientDelaysNeitherTheCallerNorAnotherConnection() throws Exception {
        WebSocketSession stalled = open("stalled");
        WebSocketSession other = open("other");
        CompletableFuture<Boolean> reads = new CompletableFuture<>();
        doAnswer(call -> reads.join()).when(stalled).close(POLICY_VIOLATION);

        try {
            assertThat(CompletableFuture.supplyAsync(() -> sockets.close(stalled::equals)))
                    .succeedsWithin(LONG_AWAIT_TIMEOUT)
                    .isEqualTo(1);
            assertThat(sockets.close(other::equals)).isOne();
            await().atMost(LONG_AWAIT_TIMEOUT).untilAsserted(() -> verify(other).close(POLICY_VIOLATION));
        } finally {
            reads.complete(true);
        }
    }

    @Test
    void handlerThatClosesTheConnectionDoesNotDecideItsStatus() throws Exception {
        WebSocketSession socket = open("ada");
        doAnswer(call -> {
                    socket.close();
                    return null;
                })
                .when(stomp)
                .afterConnectionClosed(socket, POLICY_VIOLATION);

        sockets.close(socket::equals);

        InOrder inOrder = inOrder(socket);
        inOrder.verify(socket).close(POLICY_VIOLATION);
        inOrder.verify(socket).close();
    }

    @Test
    void callerKeepsItsWebSocketScope() throws Exception {
        WebSocketSession socket = open("visitor");
        SubProtocolHandler spring = new StompSubProtocolHandler();
        doAnswer(call -> {
                    spring.afterSessionEnded(socket, POLICY_VIOLATION, (message, timeout) -> true);
                    return null;
                })
                .when(stomp)
                .afterConnectionClosed(socket, POLICY_VIOLATION);
        SimpAttributes moderator = new SimpAttributes("moderator", new ConcurrentHashMap<>());
        SimpAttributesContextHolder.setAttributes(moderator);

        try {
            assertThat(sockets.close(socket::equals)).isOne();
            assertThat(SimpAttributesContextHolder.getAttributes()).isSameAs(moderator);
        } finally {
            SimpAttributesContextHolder.resetAttributes();
        }
    }

    @Test
    void sessionEndsOnceAndBeforeItsConnectionHasClosed() throws Exception {
        WebSocketSession socket = open("ada");

        sockets.close(socket::equals);

        verify(stomp).afterConnectionEstablished(socket);
        verify(stomp).afterConnectionClosed(socket, POLICY_VIOLATION);
        socket.getAttributes().clear(); // as a decorator may
        endpoint.handleMessage(socket, new TextMessage("SEND"));
        endpoint.afterConnectionClosed(socket, POLICY_VIOLATION);
        verifyNoMoreInteractions(stomp);
    }
}
