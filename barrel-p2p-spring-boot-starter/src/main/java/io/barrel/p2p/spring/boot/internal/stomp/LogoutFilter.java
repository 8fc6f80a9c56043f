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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.annotation.Order;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Closes the WebSockets of a session of Spring Session when a request invalidates it, as a servlet container does for
 * its own sessions. Spring Session's JDBC repository publishes no event for that.
 */
@Order(-106) // after Spring Session's filter; before the one that exposes the request, and Spring Security's
public final class LogoutFilter extends OncePerRequestFilter {

    /** The request attribute that Spring Session's filter sets. */
    private static final String REPOSITORY = "org.springframework.session.SessionRepository";

    private final ObjectProvider<StompBridge> bridge;

    /** Creates the filter, before the bridge exists. There is none beside a broker relay. */
    public LogoutFilter(ObjectProvider<StompBridge> bridge) {
        this.bridge = bridge;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        chain.doFilter(new WatchedRequest(request), response);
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

    /** The Servlet API has no wrapper class for sessions. */
    private HttpSession watch(HttpSession session) {
        InvocationHandler calls = (proxy, method, arguments) -> switch (method.getName()) {
            case "invalidate" -> invalidate(session);
            case "equals" -> proxy == arguments[0];
            default -> ReflectionUtils.invokeMethod(method, session, arguments);
        };
        return (HttpSession)
                Proxy.newProxyInstance(HttpSession.class.getClassLoader(), new Class<?>[] {HttpSession.class}, calls);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the response does not wait for other instances
    private @Nullable Void invalidate(HttpSession session) {
        String login = Logins.of(session);
        try {
            session.invalidate();
        } finally { // the browser loses its cookie even if the repository fails
            bridge.ifAvailable(one -> one.closer.closeLogin(login));
        }
        return null;
    }

    private final class WatchedRequest extends HttpServletRequestWrapper {

        private final Map<HttpSession, HttpSession> watched = new ConcurrentHashMap<>();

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
            return session == null ? null : watched.computeIfAbsent(session, LogoutFilter.this::watch);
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
    }

    /** Lets a native image create the proxy of a session. */
    public static final class Hints implements RuntimeHintsRegistrar {

        @Override
        public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
            hints.proxies().registerJdkProxy(HttpSession.class);
        }
    }
}
