package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.barrel.p2p.BarrelP2p;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.glassfish.jersey.servlet.ServletContainer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.context.servlet.AnnotationConfigServletWebApplicationContext;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.Ordered;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.mock.web.MockServletContext;
import org.springframework.web.filter.CharacterEncodingFilter;
import org.springframework.web.servlet.DispatcherServlet;

/** What the endpoint's filter passes on in an application without Spring MVC, where Actuator runs on Jersey. */
class JerseyRequestTests {

    private static final String ROOT = "/actuator/p2p";
    private static final String ACTUATOR_JSON = "application/vnd.spring-boot.actuator.v3+json";

    private final AnnotationConfigServletWebApplicationContext context =
            new AnnotationConfigServletWebApplicationContext();
    private final MockHttpServletResponse response = new MockHttpServletResponse();

    @AfterEach
    void close() {
        context.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "       |                                           | " + ACTUATOR_JSON,
                "       | */*                                       | " + ACTUATOR_JSON,
                "       | application/*, text/html;q=0.1            | " + ACTUATOR_JSON,
                "       | application/json, text/plain, */*         | application/json",
                "       | text/html;q=0.5, application/json         | application/json",
                "       | text/html,application/xml;q=0.9,*/*;q=0.8 | text/html",
                "       | text/*                                    | text/html",
                "       | image/png                                 | image/png",
                "       | nonsense                                  | nonsense",
                "/views | text/html,application/xml;q=0.9,*/*;q=0.8 | " + ACTUATOR_JSON,
            })
    void onlyThePreferredTypeIsAccepted(@Nullable String path, @Nullable String accept, String passed)
            throws Exception {
        MockHttpServletRequest request = request("GET", path == null ? "" : path);
        if (accept != null) {
            request.addHeader("accept", accept);
        }

        assertThat(headersBehindFilter(request)).containsEntry("Accept", passed);
    }

    @Test
    void operationWithoutAContentTypeIsPassedOnAsJson() throws Exception {
        assertThat(headersBehindFilter(request("POST", "/rotate/identity")))
                .containsEntry("Content-Type", "application/json")
                .containsEntry("Content-Length", "2");
    }

    @ParameterizedTest
    @CsvSource({"true, 6", "false, " + Ordered.LOWEST_PRECEDENCE})
    void filterIsTheLastBeforeJersey(boolean jerseyIsAFilter, int order) {
        FilterRegistrationBean<Filter> other =
                new FilterRegistrationBean<>(jerseyIsAFilter ? new ServletContainer() : new CharacterEncodingFilter());
        other.setOrder(7);
        context.registerBean(FilterRegistrationBean.class, () -> other);

        assertThat(filter())
                .isInstanceOfSatisfying(
                        Ordered.class, filter -> assertThat(filter.getOrder()).isEqualTo(order));
    }

    @Test
    void pathThatWouldBeDecodedTwiceIsRefused() throws Exception {
        assertThat(headersBehindFilter(request("DELETE", "/schedules/a%2541"))).isEmpty();

        assertThat(response.getContentAsString()).contains("ambiguous_path");
    }

    @Test
    void springMvcChoosesByItself() throws Exception {
        context.registerBean(DispatcherServlet.class, () -> new DispatcherServlet());

        assertThat(headersBehindFilter(request("GET", ""))).isEmpty();
    }

    /** The headers as Jersey reads them: it asks only for those that the request names. */
    private Map<String, String> headersBehindFilter(HttpServletRequest request) throws IOException, ServletException {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        filter().doFilter(request, response, (passed, unused) -> {
            HttpServletRequest http = (HttpServletRequest) passed;
            for (String name : Collections.list(http.getHeaderNames())) {
                Collections.list(http.getHeaders(name))
                        .forEach(value -> headers.merge(name, value, (a, b) -> a + "," + b));
            }
        });
        return headers;
    }

    private static MockHttpServletRequest request(String method, String path) {
        MockHttpServletRequest request = new MockHttpServletRequest(method, ROOT + path);
        request.setPathInfo(ROOT + path);
        return request;
    }

    /** Starts the context. */
    private Filter filter() {
        PathMappedEndpoints paths = mock(PathMappedEndpoints.class);
        when(paths.getPath(P2pEndpoint.ID)).thenReturn(ROOT);
        RequestRules rules = new RequestRules(new TargetNode(mock(BarrelP2p.class)), Access.UNRESTRICTED);
        TestPropertyValues.of("management.endpoints.web.exposure.include=p2p").applyTo(context);
        context.setServletContext(new MockServletContext());
        context.registerBean(PathMappedEndpoints.class, () -> paths);
        context.registerBean(RequestRules.class, () -> rules);
        context.register(P2pManagementConfiguration.class);
        context.refresh();
        return context.getBean(ServletEndpointFilter.class);
    }
}
