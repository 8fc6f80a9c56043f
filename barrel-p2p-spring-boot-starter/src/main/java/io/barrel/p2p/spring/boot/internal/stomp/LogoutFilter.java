package io.barrel.p2p.spring.boot.internal.stomp;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.Ordered;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Closes the WebSockets of a session of Spring Session when a request invalidates it, as a servlet container does for
 * its own sessions. Spring Session's JDBC repository publishes no event for that.
 *
 * <p>They are never closed inside {@code invalidate()}: the application's disconnect listeners would run in its
 * transaction, and a message about the logout could no longer be sent.
 */
public final class LogoutFilter extends OncePerRequestFilter implements Ordered {

    /** Directly behind the default order of Spring Session's filter, so that later filters get watched sessions. */
    public static final int EARLY = Ordered.HIGHEST_PRECEDENCE + 51;

    /** Before the filter that exposes the request, and Spring Security's, in case Spring Session's has been moved. */
    public static final int LATE = -106;
    /** The request attribute that Spring Session's filter sets. */
    private static final String REPOSITORY = "org.springframework.session.SessionRepository";

    private static final int MAX_ASYNC_LOGOUTS = 16;

    private final SimpleAsyncTaskExecutor asyncLogouts = new SimpleAsyncTaskExecutor("barrel-p2p-stomp-logout-");
    private final ObjectProvider<StompBridge> bridge;
    private final int order;

    /** Creates the filter, before the bridge exists. There is none beside a broker relay. */
    public LogoutFilter(ObjectProvider<StompBridge> bridge, int order) {
        this.bridge = bridge;
        this.order = order;
        asyncLogouts.setConcurrencyLimit(MAX_ASYNC_LOGOUTS);
    }

    @Override
    public int getOrder() {
        return order;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        WatchedRequest watched = new WatchedRequest(request);
        try {
            chain.doFilter(watched, response);
        } finally {
            watched.endDispatch().forEach(this::closeSockets);
        }
    }

    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return request.getAttribute(REPOSITORY) == null;
    }

    /** Spring Session wraps the request anew in each dispatch, which hides the earlier wrappers. */
    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    @Override
    protected boolean shouldNotFilterErrorDispatch() {
        return false;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the response does not wait for other instances
    private void closeSockets(String login) {
        bridge.ifAvailable(one -> one.closer.closeLogin(login));
    }

    private record WatchedSession(HttpSession proxy, String login) {}

    /** Marks the proxies of sessions, so that only one of the two filters watches a session. */
    private interface SessionCalls extends InvocationHandler {}

    /**
     * Watches the sessions of a request. An asynchronous request uses it on several threads, so its monitor guards
     * {@code invalidated} and {@code dispatching}.
     */
    private final class WatchedRequest extends HttpServletRequestWrapper {

        private final Map<HttpSession, WatchedSession> watched = new ConcurrentHashMap<>();
        private final Set<String> invalidated = new LinkedHashSet<>();
        private boolean dispatching = true;

        WatchedRequest(HttpServletRequest request) {
            super(request);
        }

        @Override
        public @Nullable HttpSession getSession() {
            return getSession(true);
        }

        @Override
        public @Nullable HttpSession getSession(boolean create) {
            HttpSession session = super.getSession(create);
            boolean isWatched = session instanceof Proxy && Proxy.getInvocationHandler(session) instanceof SessionCalls;
            return session == null || isWatched
                    ? session
                    : watched.computeIfAbsent(session, this::watch).proxy();
        }

        /** The session keeps its identity, so that a later logout also closes the sockets that are open now. */
        @Override
        public String changeSessionId() {
            HttpSession session = getSession(false);
            if (session != null) {
                session.setAttribute(OpenSockets.LOGIN, Logins.of(session));
            }
            return super.changeSessionId();
        }

        /** The Servlet API has no wrapper class for sessions. */
        @SuppressWarnings("ReferenceEquality") // compared by identity
        private WatchedSession watch(HttpSession session) {
            SessionCalls calls = (target, method, arguments) -> switch (method.getName()) {
                case "invalidate" -> invalidate(session);
                case "equals" -> target == arguments[0];
                default -> ReflectionUtils.invokeMethod(method, session, arguments);
            };
            Object proxy = Proxy.newProxyInstance(
                    HttpSession.class.getClassLoader(), new Class<?>[] {HttpSession.class}, calls);
            return new WatchedSession((HttpSession) proxy, Logins.of(session));
        }

        private @Nullable Void invalidate(HttpSession session) {
            String login = Logins.of(session);
            try {
                session.invalidate();
            } finally { // the browser loses its cookie even if the repository fails
                watched.remove(session);
                if (!deferToEndOfDispatch(login)) {
                    asyncLogouts.execute(() -> closeSockets(login));
                }
            }
            return null;
        }

        private synchronized boolean deferToEndOfDispatch(String login) {
            if (dispatching) {
                invalidated.add(login);
            }
            return dispatching;
        }

        /** Returns the logins that have ended during the dispatch, also through a session that is not the proxy. */
        synchronized Set<String> endDispatch() {
            dispatching = false;
            watched.forEach((session, known) -> {
                if (!isCurrent(session, known.login())) {
                    invalidated.add(known.login());
                }
            });
            return invalidated;
        }

        /** Another filter may return a new wrapper of the same session for each call. */
        private boolean isCurrent(HttpSession session, String login) {
            HttpSession current = super.getSession(false);
            return current != null && (current.equals(session) || login.equals(Logins.of(current)));
        }
    }

    /** Lets a native image create the proxy of a session. */
    public static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            hints.proxies().registerJdkProxy(HttpSession.class);
        }
    }
}
