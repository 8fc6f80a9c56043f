package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.core.annotation.Order;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Explains Spring Security's default 403 for a write to the endpoint. Its filters come before those of the
 * application's security, but decide nothing, and keep any body that the application writes.
 */
final class CsrfHint {

    /** Spring Security has -100. */
    private static final int ORDER = -110;

    private static final String REASON = "The application's security refused the request: it lacks a valid CSRF token,"
            + " or the user lacks a role. Keep the token in the cookie XSRF-TOKEN, as csrf.spa() does, and send it as"
            + " X-XSRF-TOKEN, as the console does. Or exempt clients that are not browsers"
            + " (docs/how-to/secure-the-endpoint.md).";

    private CsrfHint() {}

    /** Answers in place of the container's error page, unless a page is asked for. */
    @Order(ORDER)
    record InServlet(ServletEndpointPath endpoint) implements Filter {

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            if (!(request instanceof HttpServletRequest http)
                    || !RequestRules.isWrite(http.getMethod())
                    || String.valueOf(http.getHeader("Accept")).contains(MediaType.TEXT_HTML_VALUE)
                    || endpoint.match(http) == null) {
                chain.doFilter(request, response);
                return;
            }
            chain.doFilter(request, new HttpServletResponseWrapper((HttpServletResponse) response) {
                @Override
                public void sendError(int status, String message) throws IOException {
                    if (status == SC_FORBIDDEN
                            && "Forbidden".equals(message)
                            && request.getAttribute("org.springframework.security.web.csrf.CsrfToken") != null) {
                        ServletEndpointFilter.refuse(this, new P2pOperationException(status, "forbidden", REASON));
                        flushBuffer();
                    } else {
                        super.sendError(status, message);
                    }
                }
            });
        }
    }

    /** Adds a line to the plain text of the refusal. */
    @Order(ORDER)
    record InWebFlux(Supplier<@Nullable String> endpoint) implements WebFilter {

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            String root = endpoint.get();
            ServerHttpRequest request = exchange.getRequest();
            if (root == null
                    || !RequestRules.isWrite(request.getMethod().name())
                    || !ReactiveEndpointFilter.isWithin(root, request)) {
                return chain.filter(exchange);
            }
            ServerHttpResponse response = new ServerHttpResponseDecorator(exchange.getResponse()) {
                @Override
                public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
                    boolean refused = HttpStatus.FORBIDDEN.equals(getStatusCode())
                            && MediaType.TEXT_PLAIN.equals(getHeaders().getContentType())
                            && getHeaders().getContentLength() < 0;
                    Mono<DataBuffer> hint = Mono.fromSupplier(
                            () -> bufferFactory().wrap(("\n" + REASON).getBytes(StandardCharsets.UTF_8)));
                    return super.writeWith(refused ? Flux.concat(body, hint) : body);
                }
            };
            return chain.filter(exchange.mutate().response(response).build());
        }
    }
}
