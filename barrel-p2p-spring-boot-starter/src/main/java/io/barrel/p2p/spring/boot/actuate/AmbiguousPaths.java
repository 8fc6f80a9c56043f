package io.barrel.p2p.spring.boot.actuate;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import org.springframework.web.util.pattern.PathPatternParser;
import reactor.core.publisher.Mono;

/**
 * Refuses paths of the {@code p2p} endpoint that would reach an operation as another name: Spring drops empty segments
 * and what follows a semicolon. Only a filter still sees them.
 */
final class AmbiguousPaths {

    private static final String REFUSAL = "{\"error\":\"ambiguous_path\",\"reason\":\"A path cannot have '//' or ';',"
            + " or end with '/'. Give such a name as the parameter 'name'.\"}";

    private AmbiguousPaths() {}

    /** The cheap test, which each request to the application passes. */
    private static boolean isLossy(String rawPath) {
        return rawPath.contains("//") || rawPath.indexOf(';') >= 0 || rawPath.endsWith("/");
    }

    /** The filter for servlet containers. */
    static final class InServlet implements Filter {

        private final Supplier<@Nullable String> endpoint;

        InServlet(Supplier<@Nullable String> endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            if (request instanceof HttpServletRequest http && isLossy(http.getRequestURI()) && isBelowEndpoint(http)) {
                ((HttpServletResponse) response).setStatus(HttpServletResponse.SC_BAD_REQUEST);
                response.setContentType(MediaType.APPLICATION_JSON_VALUE);
                response.getOutputStream().print(REFUSAL);
            } else {
                chain.doFilter(request, response);
            }
        }

        /** The container decodes and normalizes the path; Spring MVC matches it with its dot segments. */
        private boolean isBelowEndpoint(HttpServletRequest request) {
            String path = endpoint.get();
            return path != null
                    && (isBelow(path, BodyLimit.path(request))
                            || isBelow(request.getContextPath() + path, request.getRequestURI()));
        }

        private static boolean isBelow(String endpoint, String path) {
            return path.startsWith(endpoint + "/") && path.length() > endpoint.length() + 1;
        }
    }

    /** The filter for WebFlux. */
    static final class InWebFlux implements WebFilter {

        private final Supplier<@Nullable String> endpoint;

        InWebFlux(Supplier<@Nullable String> endpoint) {
            this.endpoint = endpoint;
        }

        @Override
        public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
            PathContainer path = exchange.getRequest().getPath().pathWithinApplication();
            if (!isLossy(path.value()) || !isBelowEndpoint(path)) {
                return chain.filter(exchange);
            }
            ServerHttpResponse response = exchange.getResponse();
            response.setStatusCode(HttpStatus.BAD_REQUEST);
            response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
            return response.writeWith(
                    Mono.just(response.bufferFactory().wrap(REFUSAL.getBytes(StandardCharsets.UTF_8))));
        }

        private boolean isBelowEndpoint(PathContainer path) {
            String root = endpoint.get();
            return root != null
                    && PathPatternParser.defaultInstance
                            .parse(root + "/{section}/**")
                            .matches(path);
        }
    }
}
