package io.barrel.p2p.spring.boot.actuate;

import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.net.URI;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.ServerWebExchangeDecorator;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** As {@link ServletEndpointFilter} and {@link ServletStampFilter}, for WebFlux, where operations may block. */
final class ReactiveEndpointFilter implements WebFilter {

    /** How many buffers of an upload are read ahead. */
    private static final int DEMAND = 4;

    private final Supplier<@Nullable String> endpoint;
    private final Supplier<RequestRules> rules;
    private final Uploads uploads;
    private final CrossSiteRule crossSite;
    private final WriteStamps stamps;
    private final BodyBudget budget = new BodyBudget();

    /** The endpoint's path is null if it is not exposed, and then there are no rules. */
    ReactiveEndpointFilter(
            Supplier<@Nullable String> endpoint,
            Supplier<RequestRules> rules,
            Uploads uploads,
            CrossSiteRule crossSite,
            WriteStamps stamps) {
        this.endpoint = endpoint;
        this.rules = rules;
        this.uploads = uploads;
        this.crossSite = crossSite;
        this.stamps = stamps;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        String root = endpoint.get();
        if (root == null || !isWithin(root, exchange.getRequest())) {
            return chain.filter(exchange);
        }
        return Mono.defer(() -> filter(root, exchange, chain))
                .onErrorResume(P2pOperationException.class, refusal -> refuse(exchange.getResponse(), refusal));
    }

    private Mono<Void> filter(String root, ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        ServerHttpResponse response = exchange.getResponse();
        String method = request.getMethod().name();
        String rawPath = request.getPath().pathWithinApplication().value();
        if (method.equals("GET") && rawPath.equals(root + "/")) {
            response.setStatusCode(HttpStatus.FOUND);
            response.getHeaders()
                    .set(
                            HttpHeaders.LOCATION,
                            RequestRules.redirect(rawPath, request.getURI().getRawQuery()));
            return response.setComplete();
        }
        String target = request.getQueryParams().getFirst(EndpointOperations.ON_NODE);
        if (rules.get().isMisdirected(target)) {
            response.getHeaders().setConnection("close");
        }
        if (!path(request).equals(root)) {
            rules.get().check(method, rawPath, target);
        }
        if (!RequestRules.isWrite(method)) {
            return chain.filter(exchange);
        }
        return Mono.using(
                () -> stamps.issue(crossSite.judge(sentMethod(exchange), request.getHeaders()::getFirst)),
                key -> method.equals("POST")
                        ? post(root, withStamp(exchange, key), chain)
                        : chain.filter(withStamp(exchange, key)),
                stamps::revoke);
    }

    /** The method before other filters changed it. */
    private static String sentMethod(ServerWebExchange exchange) {
        return exchange instanceof ServerWebExchangeDecorator changed
                ? sentMethod(changed.getDelegate())
                : exchange.getRequest().getMethod().name();
    }

    /** The key goes into the URI, from which a later filter's copy of the request takes its parameters. */
    private static ServerWebExchange withStamp(ServerWebExchange exchange, String key) {
        URI uri = exchange.getRequest().getURI();
        URI stamped = URI.create(uri + (uri.getRawQuery() == null ? "?" : "&") + WriteStamps.PARAMETER + "=" + key);
        return exchange.mutate().request(request -> request.uri(stamped)).build();
    }

    private Mono<Void> post(String root, ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        String rawPath = request.getPath().pathWithinApplication().value();
        if (Uploads.isUpload(root, rawPath, request.getHeaders().getFirst(HttpHeaders.CONTENT_TYPE))) {
            return Mono.using(
                    () -> uploads.begin(() -> DataBufferUtils.subscriberInputStream(request.getBody(), DEMAND)),
                    key -> chain.filter(withJson(exchange, Uploads.json(key))),
                    uploads::end);
        }
        return Mono.using(
                budget::open,
                share -> body(request, share).flatMap(body -> {
                    byte[] json =
                            RequestRules.json(body, request.getHeaders()::getFirst, request.getQueryParams()::getFirst);
                    return chain.filter(withJson(exchange, json));
                }));
    }

    private static Mono<byte[]> body(ServerHttpRequest request, BodyBudget.Share share) {
        // If the share refuses a buffer, the filter discards it, which releases it.
        return DataBufferUtils.join(request.getBody().filter(buffer -> {
                    share.add(buffer.readableByteCount());
                    return true;
                }))
                .map(buffer -> {
                    byte[] bytes = new byte[buffer.readableByteCount()];
                    DataBufferUtils.release(buffer.read(bytes));
                    return bytes;
                })
                .defaultIfEmpty(new byte[0]);
    }

    static boolean isWithin(String root, ServerHttpRequest request) {
        return (path(request) + "/").startsWith(root + "/");
    }

    /** The path as WebFlux matches it. */
    private static String path(ServerHttpRequest request) {
        return request.getPath().pathWithinApplication().elements().stream()
                .map(part -> part instanceof PathContainer.PathSegment segment ? segment.valueToMatch() : part.value())
                .collect(Collectors.joining());
    }

    private static Mono<Void> refuse(ServerHttpResponse response, P2pOperationException refusal) {
        response.setRawStatusCode(refusal.status());
        if (refusal.status() == HttpStatus.METHOD_NOT_ALLOWED.value()) {
            response.getHeaders().set(HttpHeaders.ALLOW, "GET");
        }
        response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
        return response.writeWith(Mono.just(response.bufferFactory().wrap(RequestRules.body(refusal))));
    }

    private static ServerWebExchange withJson(ServerWebExchange exchange, byte[] json) {
        HttpHeaders headers = HttpHeaders.copyOf(exchange.getRequest().getHeaders());
        headers.setContentType(MediaType.APPLICATION_JSON);
        headers.setContentLength(json.length);
        if (Uploads.acceptsLines(headers.getFirst(HttpHeaders.ACCEPT))) {
            headers.set(HttpHeaders.ACCEPT, MediaType.APPLICATION_JSON_VALUE);
        }
        Flux<DataBuffer> body = Flux.just(json).map(exchange.getResponse().bufferFactory()::wrap);
        ServerHttpRequest request = new ServerHttpRequestDecorator(exchange.getRequest()) {

            @Override
            public HttpHeaders getHeaders() {
                return headers;
            }

            @Override
            public Flux<DataBuffer> getBody() {
                return body;
            }
        };
        return exchange.mutate().request(request).build();
    }
}
