package io.barrel.p2p.spring.boot.internal.stomp;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.WebSocketHandler;
import org.springframework.web.socket.WebSocketMessage;
import org.springframework.web.socket.WebSocketSession;
import org.springframework.web.socket.config.annotation.WebSocketMessageBrokerConfigurer;
import org.springframework.web.socket.config.annotation.WebSocketTransportRegistration;
import org.springframework.web.socket.handler.WebSocketHandlerDecorator;

/**
 * The WebSocket and SockJS connections to the STOMP endpoints. It includes those that have not sent CONNECT yet, which
 * could otherwise do so after a logout. Thread-safe.
 */
public final class OpenSockets implements WebSocketMessageBrokerConfigurer {

    /** The attribute that identifies the HTTP session of the handshake. */
    static final String LOGIN = "io.barrel.p2p.login";

    /** More stalled clients than this delay the closing of other connections, but not the end of their sessions. */
    private static final int CLOSING_THREADS = 16;

    private static final Logger log = LoggerFactory.getLogger(StompBridge.LOGGER);

    private final Map<String, Connection> byId = new ConcurrentHashMap<>();
    private final Executor closing = closingThreads();
    private volatile boolean attached;

    /** Its queue holds each connection at most once. It needs no shutdown, because idle threads end. */
    private static Executor closingThreads() {
        CustomizableThreadFactory threads = new CustomizableThreadFactory("barrel-p2p-stomp-close-");
        threads.setDaemon(true);
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                CLOSING_THREADS, CLOSING_THREADS, 1, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), threads);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    @Override
    public void configureWebSocketTransport(WebSocketTransportRegistration transport) {
        attached = true;
        transport.addDecoratorFactory(Tracker::new);
    }

    boolean isAttached() {
        return attached;
    }

    /**
     * Ends the selected sessions, and returns their number. Their connections close in the background, because that
     * blocks while a client does not read.
     */
    int close(Predicate<WebSocketSession> selected) {
        int closed = 0;
        for (Connection each : List.copyOf(byId.values())) {
            if (selected.test(each.socket) && each.markEnded()) {
                closed++;
                each.endSession();
                closing.execute(each::close);
            }
        }
        return closed;
    }

    /** A connection stays known until it has closed, although its session may have ended before. */
    private record Connection(WebSocketSession socket, WebSocketHandler handler, AtomicBoolean ended) {

        /** Returns true only once. */
        boolean markEnded() {
            return ended.compareAndSet(false, true);
        }

        void endSession() {
            try {
                handler.afterConnectionClosed(socket, CloseStatus.POLICY_VIOLATION);
            } catch (Exception e) {
                log.warn("A WebSocket handler failed at the end of a session", e);
            }
        }

        void close() {
            try {
                socket.close(CloseStatus.POLICY_VIOLATION);
            } catch (IOException | IllegalStateException e) {
                log.debug("The connection was already broken", e);
            }
        }
    }

    private final class Tracker extends WebSocketHandlerDecorator {

        Tracker(WebSocketHandler delegate) {
            super(delegate);
        }

        @Override
        public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
            if (socket.isOpen()) { // another decorator may have closed it
                byId.put(socket.getId(), new Connection(socket, getDelegate(), new AtomicBoolean()));
            }
            super.afterConnectionEstablished(socket);
        }

        @Override
        public void handleMessage(WebSocketSession socket, WebSocketMessage<?> message) throws Exception {
            Connection known = byId.get(socket.getId());
            if (known != null && !known.ended.get()) {
                super.handleMessage(socket, message);
            }
        }

        @Override
        public void afterConnectionClosed(WebSocketSession socket, CloseStatus status) throws Exception {
            Connection known = byId.remove(socket.getId());
            if (known == null || known.markEnded()) {
                super.afterConnectionClosed(socket, status);
            }
        }
    }
}
