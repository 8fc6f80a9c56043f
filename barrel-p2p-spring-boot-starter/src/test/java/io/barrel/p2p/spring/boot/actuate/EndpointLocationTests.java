package io.barrel.p2p.spring.boot.actuate;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.membership.Views;
import io.barrel.p2p.spring.boot.LeanAutoConfigurations;
import io.barrel.p2p.spring.boot.MockNode;
import io.barrel.p2p.spring.boot.RoleInCookie;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.ApplicationPath;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.catalina.startup.Tomcat;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.servlet.ServletContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.web.servlet.DispatcherServlet;

/** The checks of requests from other sites, and the roles, hold wherever the endpoint answers. */
@Tag("long")
class EndpointLocationTests {

    private static final String JOIN = "/membership/join?contact=10.0.0.2:9100";
    private static final String[] OPERATOR = {"Cookie", "role=OPERATOR"};
    private static final String[] FROM_ANOTHER_SITE = {
        "Cookie", "role=OPERATOR", "Origin", "https://other.example", "Sec-Fetch-Site", "cross-site"
    };

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final MockNode mock = new MockNode();

    @TempDir
    private Path classPath;

    /** A web framework, and the properties of its context path and of its own path. */
    enum Stack {
        MVC("server.servlet.context-path", "spring.mvc.servlet.path"),
        WEBFLUX("spring.webflux.base-path", ""),
        JERSEY_SERVLET("server.servlet.context-path", "spring.jersey.application-path"),
        JERSEY_FILTER("server.servlet.context-path", "spring.jersey.application-path");

        final String contextPath;
        final String ownPath;

        Stack(String contextPath, String ownPath) {
            this.contextPath = contextPath;
            this.ownPath = ownPath;
        }
    }

    /** An application, and the path at which its endpoint answers. */
    record Location(Stack stack, Class<?> beans, String endpoint, List<String> properties) {

        Location(Stack stack, Class<?> beans, String endpoint, String... properties) {
            this(stack, beans, endpoint, List.of(properties));
        }

        static Location of(Stack stack, String context, String own, String base, boolean managementPort) {
            List<String> properties = new ArrayList<>(
                    List.of(stack.contextPath + "=" + context, "management.endpoints.web.base-path=" + base));
            if (!own.isEmpty()) {
                properties.add(stack.ownPath + "=" + own);
            }
            if (managementPort) {
                properties.addAll(List.of("management.server.port=0", "management.server.base-path=" + context));
            }
            String endpoint = context + (managementPort ? "" : own) + (base.equals("/") ? "" : base) + "/p2p";
            return new Location(stack, Resources.class, endpoint, properties);
        }
    }

    static Stream<Location> crossed() {
        List<Location> all = new ArrayList<>();
        for (Stack stack : Stack.values()) {
            for (String context : List.of("", "/shop")) {
                for (String own : stack.ownPath.isEmpty() ? List.of("") : List.of("", "/api")) {
                    for (String base : List.of("/actuator", "/")) {
                        all.add(Location.of(stack, context, own, base, false));
                        all.add(Location.of(stack, context, own, base, true));
                    }
                }
            }
        }
        return all.stream();
    }

    static Stream<Location> otherWaysToJersey() {
        String path = "spring.jersey.application-path=";
        String mapping = "management.endpoints.web.path-mapping.p2p=";
        return Stream.of(
                new Location(Stack.JERSEY_FILTER, Resources.class, "/api/v1/actuator/p2p", path + "api/v1/"),
                new Location(Stack.JERSEY_FILTER, Annotated.class, "/api/actuator/p2p"),
                new Location(Stack.JERSEY_FILTER, OwnFilter.class, "/rest/actuator/p2p"),
                new Location(Stack.JERSEY_FILTER, Forwarding.class, "/admin/p2p", path + "/api"),
                new Location(Stack.JERSEY_SERVLET, Forwarding.class, "/admin/p2p", path + "/api"),
                new Location(Stack.JERSEY_SERVLET, Resources.class, "/actuator/cluster", mapping + "/cluster"),
                new Location(Stack.JERSEY_SERVLET, Resources.class, "/actuator/cluster", mapping + "cluster/"));
    }

    /** Where only the stamp guards the endpoint, because its own filter misses the requests. */
    static Stream<Location> pastTheEndpointsFilter() {
        return Stream.of(
                new Location(Stack.MVC, Forwarding.class, "/admin/p2p", "spring.mvc.servlet.path=/api"),
                new Location(
                        Stack.JERSEY_FILTER,
                        LoginFirst.class,
                        "/actuator/p2p",
                        "spring.jersey.filter.order=" + Ordered.HIGHEST_PRECEDENCE),
                new Location(
                        Stack.JERSEY_SERVLET,
                        Resources.class,
                        "/actuator",
                        "management.endpoints.web.path-mapping.p2p=/",
                        "management.endpoints.web.discovery.enabled=false"));
    }

    static Stream<Location> withCors() {
        String[] properties = {
            "management.endpoints.web.cors.allowed-origins=https://admin.example",
            "management.endpoints.web.cors.allowed-methods=POST"
        };
        return Stream.of(Stack.MVC, Stack.WEBFLUX, Stack.JERSEY_SERVLET)
                .map(stack -> new Location(stack, Resources.class, "/actuator/p2p", properties));
    }

    @ParameterizedTest
    @MethodSource("pastTheEndpointsFilter")
    void guardNeedsNoKnowledgeOfThePath(Location location) throws Exception {
        try (URLClassLoader loader = classLoader(location.stack());
                ConfigurableApplicationContext application = start(location, loader)) {
            String rotation = url(application, location) + "/rotate/identity";

            assertThat(post(rotation, FROM_ANOTHER_SITE).body()).contains("cross_site");
            verifyNoInteractions(mock.keyRotation);

            assertThat(post(rotation, OPERATOR).statusCode()).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @MethodSource("withCors")
    void originThatCorsAllowsMayWrite(Location location) throws Exception {
        try (URLClassLoader loader = classLoader(location.stack());
                ConfigurableApplicationContext application = start(location, loader)) {
            String rotation = url(application, location) + "/rotate/identity";

            assertThat(post(rotation, FROM_ANOTHER_SITE).statusCode()).isEqualTo(403);
            verifyNoInteractions(mock.keyRotation);

            assertThat(post(
                                    rotation,
                                    "Cookie",
                                    "role=OPERATOR",
                                    "Origin",
                                    "https://admin.example",
                                    "Sec-Fetch-Site",
                                    "cross-site")
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    /** Over plain HTTP, so the browser does not send {@code Sec-Fetch-Site}. */
    @ParameterizedTest
    @EnumSource(names = {"MVC", "WEBFLUX"})
    void formThatPosesAsADeleteIsRefused(Stack stack) throws Exception {
        Location location = new Location(
                stack,
                Resources.class,
                "/actuator/p2p",
                "spring.mvc.hiddenmethod.filter.enabled=true",
                "spring.webflux.hiddenmethod.filter.enabled=true");
        try (URLClassLoader loader = classLoader(stack);
                ConfigurableApplicationContext application = start(location, loader)) {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                            URI.create(url(application, location) + "/trust/orders@b"))
                    .headers(OPERATOR)
                    .header("Origin", "http://other.example");
            HttpRequest form = request.copy()
                    .header("Content-Type", "application/x-www-form-urlencoded")
                    .POST(BodyPublishers.ofString("_method=DELETE"))
                    .build();

            assertThat(client.send(form, BodyHandlers.ofString()).body()).contains("cross_site");
            verify(mock.trustStore, never()).remove(any());

            client.send(request.DELETE().build(), BodyHandlers.ofString());
            verify(mock.trustStore).remove(any());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MVC", "WEBFLUX"})
    void writeThatNoFilterHasSeenIsRefused(Stack stack) throws Exception {
        Location location = new Location(stack, WithoutFilters.class, "/actuator/p2p");
        try (URLClassLoader loader = classLoader(stack);
                ConfigurableApplicationContext application = start(location, loader)) {
            String rotation = url(application, location) + "/rotate/identity";

            assertThat(post(rotation, OPERATOR).body()).contains("unchecked_request");
            assertThat(post(rotation + "?p2pStamp=ALLOWED", OPERATOR).body()).contains("unchecked_request");
            verifyNoInteractions(mock.keyRotation);
        }
    }

    @Test
    void checksHoldOnJerseyAsAFilterBelowAPath() throws Exception {
        checksHold(Location.of(Stack.JERSEY_FILTER, "/shop", "/api", "/actuator", false));
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource({"crossed", "otherWaysToJersey"})
    void checksHold(Location location) throws Exception {
        // Jersey's own JSON mapper cannot write the times of peers.
        given(mock.membership.join(any())).willReturn(completedStage(new Views(List.of(), List.of(), 5, 30)));
        try (URLClassLoader loader = classLoader(location.stack());
                ConfigurableApplicationContext application = start(location, loader)) {
            String endpoint = url(application, location);

            HttpResponse<String> crossSite = post(endpoint + JOIN, FROM_ANOTHER_SITE);
            assertThat(crossSite.body()).contains("cross_site");
            assertThat(post(endpoint + "/rotate/identity", FROM_ANOTHER_SITE).statusCode())
                    .isEqualTo(403);
            // Jersey reads this as the same path, and the container does not.
            post(endpoint.replace("/api/", "/api;") + JOIN, FROM_ANOTHER_SITE);
            assertThat(post(endpoint + JOIN, "Cookie", "role=VIEWER").statusCode())
                    .isEqualTo(403);
            verify(mock.membership, never()).join("10.0.0.2:9100");

            assertThat(post(endpoint + JOIN, OPERATOR).statusCode()).isEqualTo(200);
            verify(mock.membership).join("10.0.0.2:9100");

            assertThat(post(endpoint + "/rotate//identity", OPERATOR).body()).contains("ambiguous_path");
            assertThat(post(endpoint + "-shop/rotate//identity", OPERATOR).statusCode())
                    .as("a path of the application")
                    .isEqualTo(404);
            verifyNoInteractions(mock.keyRotation);
        }
    }

    private static String url(ConfigurableApplicationContext application, Location location) {
        Environment environment = application.getEnvironment();
        String port =
                environment.getProperty("local.management.port", environment.getRequiredProperty("local.server.port"));
        return "http://localhost:" + port + location.endpoint();
    }

    /** Hides what Spring Boot would prefer to the stack, and adds the login to the web server that has the endpoint. */
    private URLClassLoader classLoader(Stack stack) throws IOException {
        Path imports = Files.createDirectories(classPath.resolve("META-INF/spring"))
                .resolve(ManagementContextConfiguration.class.getName() + ".imports");
        Files.writeString(imports, RoleInCookie.class.getName());
        Class<?> hidden = switch (stack) {
            case MVC -> ResourceConfig.class;
            case WEBFLUX -> Tomcat.class;
            case JERSEY_SERVLET, JERSEY_FILTER -> DispatcherServlet.class;
        };
        return new URLClassLoader(new URL[] {classPath.toUri().toURL()}, new FilteredClassLoader(hidden));
    }

    private ConfigurableApplicationContext start(Location location, ClassLoader loader) {
        ApplicationContextInitializer<GenericApplicationContext> node =
                application -> application.registerBean(BarrelP2p.class, () -> mock.node);
        return new SpringApplicationBuilder(new DefaultResourceLoader(loader), App.class, location.beans())
                .web(location.stack() == Stack.WEBFLUX ? WebApplicationType.REACTIVE : WebApplicationType.SERVLET)
                .initializers(node)
                .properties(
                        "server.port=0",
                        "server.shutdown=immediate",
                        "server.servlet.register-default-servlet=true",
                        "spring.jersey.type=" + (location.stack() == Stack.JERSEY_FILTER ? "filter" : "servlet"),
                        "spring.main.banner-mode=off",
                        "management.endpoints.web.exposure.include=p2p",
                        "management.endpoint.p2p.access=unrestricted",
                        "management.endpoint.p2p.roles=OPERATOR")
                .properties(location.properties().toArray(String[]::new))
                .run();
    }

    private HttpResponse<String> post(String url, String... headers) throws IOException, InterruptedException {
        return client.send(
                HttpRequest.newBuilder(URI.create(url))
                        .POST(BodyPublishers.noBody())
                        .headers(headers)
                        .build(),
                BodyHandlers.ofString());
    }

    @Import(LeanAutoConfigurations.class)
    static class App {}

    static class Resources extends ResourceConfig {}

    /** Of two filters with one order, that of the application comes first. */
    @Import(RoleInCookie.class)
    static class LoginFirst extends ResourceConfig {}

    static class WithoutFilters {

        @Bean
        static BeanFactoryPostProcessor removeFilters() {
            return beans -> Stream.of("p2pStampFilter", "p2pEndpointFilter")
                    .filter(beans::containsBeanDefinition)
                    .forEach(((BeanDefinitionRegistry) beans)::removeBeanDefinition);
        }
    }

    @ApplicationPath("api")
    static class Annotated extends ResourceConfig {}

    static class OwnFilter extends ResourceConfig {

        @Bean
        static FilterRegistrationBean<ServletContainer> jerseyFilterRegistration(ResourceConfig resources) {
            FilterRegistrationBean<ServletContainer> jersey =
                    new FilterRegistrationBean<>(new ServletContainer(resources));
            jersey.addUrlPatterns("/rest/*");
            jersey.setOrder(-50);
            return jersey;
        }

        /** Depends on the endpoint's filter, which therefore must not create the registrations to find Jersey's. */
        @Bean
        static FilterRegistrationBean<Filter> audit(List<Filter> all) {
            assertThat(all).hasAtLeastOneElementOfType(ServletEndpointFilter.class);
            return new FilterRegistrationBean<>((request, response, chain) -> chain.doFilter(request, response));
        }
    }

    static class Forwarding extends ResourceConfig {

        @Bean
        static FilterRegistrationBean<Filter> rewrite() {
            FilterRegistrationBean<Filter> rewrite = new FilterRegistrationBean<>((request, response, chain) -> {
                String path = ((HttpServletRequest) request).getRequestURI().replace("/admin", "/api/actuator");
                request.getRequestDispatcher(path).forward(request, response);
            });
            rewrite.setOrder(-50);
            return rewrite;
        }
    }
}
