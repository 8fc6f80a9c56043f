package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.actuate.ServletEndpointPath.Match;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/** Applies {@link RequestRules} and {@link Uploads} in servlet containers, after the application's security. */
final class ServletEndpointFilter implements Filter, Ordered {

    private final ServletEndpointPath endpoint;
    private final Supplier<RequestRules> rules;
    private final Uploads uploads;
    private final BodyBudget budget = new BodyBudget();
    private final @Nullable JerseyAdapter jersey;

    /** Spring MVC needs no adapter. */
    ServletEndpointFilter(
            ServletEndpointPath endpoint,
            Supplier<RequestRules> rules,
            Uploads uploads,
            @Nullable JerseyAdapter jersey) {
        this.endpoint = endpoint;
        this.rules = rules;
        this.uploads = uploads;
        this.jersey = jersey;
    }

    @Override
    public int getOrder() {
        return jersey == null ? LOWEST_PRECEDENCE : jersey.filters().orderBefore();
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Match match = request instanceof HttpServletRequest http ? endpoint.match(http) : null;
        if (match != null) {
            FilterChain next =
                    jersey == null ? chain : jersey.before(chain, match.path().equals(match.root()));
            try {
                filter(match.root(), match.path(), (HttpServletRequest) request, (HttpServletResponse) response, next);
            } catch (P2pOperationException e) {
                refuse((HttpServletResponse) response, e);
            }
        } else {
            chain.doFilter(request, response);
        }
    }

    private void filter(
            String root, String path, HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String method = request.getMethod();
        String rawPath = request.getRequestURI();
        if (method.equals("GET") && path.equals(root + "/") && rawPath.endsWith(root + "/")) {
            response.setStatus(HttpServletResponse.SC_FOUND);
            response.setHeader(HttpHeaders.LOCATION, RequestRules.redirect(rawPath, request.getQueryString()));
            return;
        }
        // The container would parse a form to find a parameter, and might refuse it without a reason.
        String target =
                method.equals("POST") && isForm(request) ? null : request.getParameter(EndpointOperations.ON_NODE);
        if (rules.get().isMisdirected(target) && request.getProtocol().equals("HTTP/1.1")) {
            response.setHeader(HttpHeaders.CONNECTION, "close");
        }
        if (!path.equals(root) || rawPath.contains(root + "/")) {
            rules.get().check(method, rawPath, target);
        }
        if (!method.equals("POST")) {
            chain.doFilter(request, response);
        } else if (Uploads.isUpload(root, path, request.getContentType())) {
            String key = uploads.begin(request::getInputStream);
            try {
                chain.doFilter(new JsonRequest(request, Uploads.json(key)), response);
            } finally {
                uploads.end(key);
            }
        } else {
            try (BodyBudget.Share share = budget.open()) {
                byte[] json = RequestRules.json(body(request, share), request::getHeader, request::getParameter);
                chain.doFilter(new JsonRequest(request, json), response);
            }
        }
    }

    private static boolean isForm(HttpServletRequest request) {
        return String.valueOf(request.getContentType()).contains("form-");
    }

    private static byte[] body(HttpServletRequest request, BodyBudget.Share share) throws IOException {
        if (request.getContentLengthLong() > RequestRules.MAX_BYTES) {
            throw RequestRules.tooLarge();
        }
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        InputStream in = request.getInputStream();
        byte[] chunk = new byte[BodyBudget.SMALL];
        for (int count = in.read(chunk); count >= 0; count = in.read(chunk)) {
            share.add(count);
            body.write(chunk, 0, count);
        }
        return body.toByteArray();
    }

    static void refuse(HttpServletResponse response, P2pOperationException refusal) throws IOException {
        response.setStatus(refusal.status());
        if (refusal.status() == HttpServletResponse.SC_METHOD_NOT_ALLOWED) {
            response.setHeader(HttpHeaders.ALLOW, "GET");
        }
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.getOutputStream().write(RequestRules.body(refusal));
    }
}
