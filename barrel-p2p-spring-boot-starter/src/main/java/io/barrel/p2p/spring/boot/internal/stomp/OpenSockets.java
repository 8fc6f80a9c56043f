package io.barrel.p2p.spring.boot.internal.stomp;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.messaging.simp.SimpAttributes;
import org.springframework.messaging.simp.SimpAttributesContextHolder;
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
 * could otherwise do so after a logout.
 *
 * <p>The server's threads add and remove connections in a concurrent map, and any thread may close them. An atomic flag
 * lets each session end once.
 */
public final class OpenSockets implements WebSocketMessageBrokerConfigurer {

    /** The attribute that identifies the HTTP session of the handshake. */
    static final String LOGIN = "io.barrel.p2p.login";

    /** More stalled clients than this delay the closing of other connections, but not the end of their sessions. */
    private static final int CLOSING_THREADS = 16;

    /** How long the end of sessions waits for their connections to begin closing, if all threads are occupied. */
    private static final long CLOSE_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final Logger log = LoggerFactory.getLogger(StompBridge.LOGGER);

    private final Map<String, Connection> byId = new ConcurrentHashMap<>();
    private final Executor closing = closingThreads();
    private volatile boolean attached;

    /** Its queue holds each connection at most once. It needs no shutdown, because idle threads end. */
    private static Executor closingThreads() {
        CustomizableThreadFactory daemons = new CustomizableThreadFactory("barrel-p2p-stomp-close-");
        daemons.setDaemon(true);
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        ThreadFactory threads = task -> {
            Thread thread = daemons.newThread(task);
            thread.setContextClassLoader(loader);
            return thread;
        };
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
     * Ends the selected sessions, and returns their number. Their connections close on other threads, because that
     * blocks while a client does not read. They close first, or a handler could close them with another status.
     */
    int close(Predicate<WebSocketSession> selected) {
        List<Connection> ended = List.copyOf(byId.values()).stream()
                .filter(each -> selected.test(each.socket) && each.markEnded())
                .toList();
        ended.forEach(each -> closing.execute(each::close));
        long deadline = System.nanoTime() + CLOSE_TIMEOUT_NANOS;
        ended.forEach(each -> each.awaitClose(deadline));
        ended.forEach(Connection::endSession);
        return ended.size();
    }

    /** A connection stays known until it has closed, although its session may have ended before. */
    private static final class Connection {

        private final WebSocketSession socket;
        private final WebSocketHandler handler;
        private final AtomicBoolean ended = new AtomicBoolean();
        private final CountDownLatch closed = new CountDownLatch(1);
        private volatile @Nullable Thread closer;

        Connection(WebSocketSession socket, WebSocketHandler handler) {
            this.socket = socket;
            this.handler = handler;
        }

        /** Returns true only once. */
        boolean markEnded() {
            return ended.compareAndSet(false, true);
        }

        /** Spring resets the {@code websocket} scope of the thread, which may be that of a message handler. */
        void endSession() {
            SimpAttributes scope = SimpAttributesContextHolder.getAttributes();
            ApplicationCode.run(
                    () -> handler.afterConnectionClosed(socket, CloseStatus.POLICY_VIOLATION),
                    failure -> log.warn("A WebSocket handler failed at the end of a session", failure));
            SimpAttributesContextHolder.setAttributes(scope);
        }

        void close() {
            closer = Thread.currentThread();
            try {
                socket.close(CloseStatus.POLICY_VIOLATION);
            } catch (IOException | IllegalStateException e) {
                log.debug("The connection was already broken", e);
            } finally {
                closed.countDown();
            }
        }

        /** A close has decided the status by the time that it waits for its client. */
        void awaitClose(long deadline) {
            try {
                boolean returned = false;
                while (!returned && !isCloserWaiting() && deadline - System.nanoTime() > 0) {
                    returned = closed.await(1, TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private boolean isCloserWaiting() {
            Thread thread = closer;
            return thread != null && thread.getState() != Thread.State.RUNNABLE;
        }
    }

    private final class Tracker extends WebSocketHandlerDecorator {

        Tracker(WebSocketHandler delegate) {
            super(delegate);
        }

        @Override
        public void afterConnectionEstablished(WebSocketSession socket) throws Exception {
            if (socket.isOpen()) { // another decorator may have closed it
                byId.put(socket.getId(), new Connection(socket, getDelegate()));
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
