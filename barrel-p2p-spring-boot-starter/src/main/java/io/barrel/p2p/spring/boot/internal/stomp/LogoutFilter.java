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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.annotation.Order;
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
@Order(-106) // after Spring Session's filter; before the one that exposes the request, and Spring Security's
public final class LogoutFilter extends OncePerRequestFilter {

    /** The request attribute that Spring Session's filter sets. */
    private static final String REPOSITORY = "org.springframework.session.SessionRepository";

    private static final int MAX_ASYNC_LOGOUTS = 16;

    private final SimpleAsyncTaskExecutor asyncLogouts = new SimpleAsyncTaskExecutor("barrel-p2p-stomp-logout-");
    private final ObjectProvider<StompBridge> bridge;

    /** Creates the filter, before the bridge exists. There is none beside a broker relay. */
    public LogoutFilter(ObjectProvider<StompBridge> bridge) {
        this.bridge = bridge;
        asyncLogouts.setConcurrencyLimit(MAX_ASYNC_LOGOUTS);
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

    private final class WatchedRequest extends HttpServletRequestWrapper {

        private final Map<HttpSession, HttpSession> watched = new ConcurrentHashMap<>();
        private final List<String> invalidated = new ArrayList<>();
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
            return session == null ? null : watched.computeIfAbsent(session, this::watch);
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
        private HttpSession watch(HttpSession session) {
            InvocationHandler calls = (proxy, method, arguments) -> switch (method.getName()) {
                case "invalidate" -> invalidate(session);
                case "equals" -> proxy == arguments[0];
                default -> ReflectionUtils.invokeMethod(method, session, arguments);
            };
            return (HttpSession) Proxy.newProxyInstance(
                    HttpSession.class.getClassLoader(), new Class<?>[] {HttpSession.class}, calls);
        }

        private @Nullable Void invalidate(HttpSession session) {
            String login = Logins.of(session);
            try {
                session.invalidate();
            } finally { // the browser loses its cookie even if the repository fails
                if (!deferToEndOfDispatch(login)) {
                    asyncLogouts.execute(() -> closeSockets(login));
                }
            }
            return null;
        }

        private synchronized boolean deferToEndOfDispatch(String login) {
            return dispatching && invalidated.add(login);
        }

        /** Returns the logins that have ended during the dispatch. */
        synchronized List<String> endDispatch() {
            dispatching = false;
            return invalidated;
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
