package io.barrel.p2p.spring.boot.actuate;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The filter of {@link Uploads} for WebFlux, where operations run on threads that may block. */
final class ReactiveUploads implements WebFilter {

    /** How many buffers are read ahead. */
    private static final int DEMAND = 4;

    private final Supplier<@Nullable String> endpoint;
    private final Uploads uploads;

    /**
     * Creates a filter for one path.
     *
     * @param endpoint the path of the endpoint, such as {@code /actuator/p2p}; null if it has none
     */
    ReactiveUploads(Supplier<@Nullable String> endpoint, Uploads uploads) {
        this.endpoint = endpoint;
        this.uploads = uploads;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        if (!request.getMethod().equals(HttpMethod.POST)
                || !Uploads.isUpload(
                        endpoint.get(),
                        request.getPath().pathWithinApplication().value(),
                        request.getHeaders().getFirst(HttpHeaders.CONTENT_TYPE))) {
            return chain.filter(exchange);
        }
        return Mono.using(
                () -> uploads.begin(() -> DataBufferUtils.subscriberInputStream(request.getBody(), DEMAND)),
                key -> chain.filter(withJson(exchange, Uploads.json(key))),
                uploads::end);
    }

    private static ServerWebExchange withJson(ServerWebExchange exchange, byte[] json) {
        HttpHeaders headers = HttpHeaders.copyOf(exchange.getRequest().getHeaders());
        headers.setContentType(MediaType.APPLICATION_JSON);
        headers.setContentLength(json.length);
        ServerHttpRequest request = new ServerHttpRequestDecorator(exchange.getRequest()) {

            @Override
            public HttpHeaders getHeaders() {
                return headers;
            }

            @Override
            public Flux<DataBuffer> getBody() {
                return Flux.defer(
                        () -> Flux.just(exchange.getResponse().bufferFactory().wrap(json)));
            }
        };
        return exchange.mutate().request(request).build();
    }
}
