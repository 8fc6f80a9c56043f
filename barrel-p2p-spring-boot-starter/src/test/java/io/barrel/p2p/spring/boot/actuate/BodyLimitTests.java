package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.MockFilterChain;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.web.server.WebFilter;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Only the endpoint has the limit, wherever Spring MVC and Actuator are. */
class BodyLimitTests {

    private static final String PATH = "/p2p/maps/flags";
    private static final String LARGE = "{}" + " ".repeat(RequestRules.MAX_BYTES - 2);

    private final RequestRules rules = new RequestRules(new TargetNode(mock(BarrelP2p.class)), Access.UNRESTRICTED);

    @ParameterizedTest
    @CsvSource({
        "/actuator/p2p, /actuator/p2p/maps/flags, , 413",
        "/actuator/p2p, /app, /actuator/p2p/maps/flags, 413",
        "/actuator/p2p, /upload/actuator/p2p/x, , 200",
        "/p2p, /p2p/maps/flags, , 413",
        "/p2p, /api/p2p/pictures, , 200",
        "/p2p, /app, /api/p2p/pictures, 200",
        ", /p2p/maps/flags, , 200",
    })
    void largeBody(String endpoint, String servlet, String info, int status) throws Exception {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", servlet);
        request.setServletPath(servlet);
        request.setPathInfo(info);
        request.setContent(new byte[RequestRules.MAX_BYTES + 1]);
        MockHttpServletResponse response = new MockHttpServletResponse();
        MockFilterChain chain = new MockFilterChain();

        new ServletEndpointFilter(new ServletEndpointPath(() -> endpoint, null), () -> rules, new Uploads(), null)
                .doFilter(request, response, chain);
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(chain.getRequest() == null).isEqualTo(status == 413);
    }

    @Test
    void servletFilterRefusesLargeBodiesWhileFourAreInProgress() throws Exception {
        ServletEndpointFilter filter = new ServletEndpointFilter(
                new ServletEndpointPath(() -> "/p2p", null), () -> rules, new Uploads(), null);
        List<Integer> statuses = new ArrayList<>();
        FilterChain fourth = (request, response) -> {
            statuses.add(post(filter, LARGE, new MockFilterChain()));
            statuses.add(post(filter, "{}", new MockFilterChain()));
        };
        UnaryOperator<FilterChain> during = next -> (request, response) -> statuses.add(post(filter, LARGE, next));

        during.apply(during.apply(during.apply(during.apply(fourth))))
                .doFilter(new MockHttpServletRequest(), new MockHttpServletResponse());

        assertThat(statuses).containsExactly(409, 200, 200, 200, 200, 200);
        assertThat(post(filter, LARGE, new MockFilterChain())).isEqualTo(200);
    }

    private static int post(Filter filter, String json, FilterChain chain) throws IOException, ServletException {
        MockHttpServletRequest request = new MockHttpServletRequest("POST", PATH);
        request.setServletPath(PATH);
        request.setContentType("application/json");
        request.setContent(json.getBytes(StandardCharsets.UTF_8));
        MockHttpServletResponse response = new MockHttpServletResponse();
        filter.doFilter(request, response, chain);
        return response.getStatus();
    }

    @Test
    void reactiveFilterRefusesLargeBodiesUntilOneOfFourIsCancelled() {
        WebFilter filter = new ReactiveEndpointFilter(
                () -> "/p2p", () -> rules, new Uploads(), new CrossSiteRule(new MockEnvironment()), new WriteStamps());
        List<Disposable> inProgress = Stream.generate(() ->
                        filter.filter(exchange(LARGE), passed -> Mono.never()).subscribe())
                .limit(4)
                .toList();

        assertThat(refusal(filter, LARGE)).isEqualTo(HttpStatus.CONFLICT);
        assertThat(refusal(filter, "{}")).isNull();
        inProgress.get(0).dispose();
        assertThat(refusal(filter, LARGE)).isNull();
    }

    private static @Nullable HttpStatusCode refusal(WebFilter filter, String json) {
        MockServerWebExchange exchange = exchange(json);
        filter.filter(exchange, passed -> Mono.empty()).block();
        return exchange.getResponse().getStatusCode();
    }

    private static MockServerWebExchange exchange(String json) {
        return MockServerWebExchange.from(MockServerHttpRequest.post(PATH)
                .contentType(MediaType.APPLICATION_JSON)
                .body(json));
    }
}
