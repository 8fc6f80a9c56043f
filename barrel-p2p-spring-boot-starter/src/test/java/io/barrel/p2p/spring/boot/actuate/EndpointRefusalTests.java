package io.barrel.p2p.spring.boot.actuate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.map.ReplicatedMap;
import io.barrel.p2p.spring.boot.NodeApplication;
import jakarta.servlet.Filter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.csrf.HttpSessionCsrfTokenRepository;
import org.springframework.security.web.server.csrf.CsrfWebFilter;
import org.springframework.web.server.WebFilter;

/** A refused request names cause and fix, and changes nothing. */
@Tag("long")
class EndpointRefusalTests {

    private static final String TYPE = "Content-Type";
    private static final String JSON = "application/json";
    private static final String PUT = "{\"key\": \"k\",\r\n \"value\": 1.10}\n";
    private static final String UTF_8_MARK = "\u00ef\u00bb\u00bf";
    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    private URI endpoint = URI.create("");

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void requestIsExecutedAsIntendedOrRefused(WebApplicationType type) {
        try (NodeApplication application = NodeApplication.start(
                type,
                List.of(Csrf.class),
                directory,
                "barrel.p2p.node-name=orders@a",
                "management.endpoint.p2p.access=unrestricted")) {
            endpoint = application.uri("/actuator/p2p");
            application
                    .node()
                    .synchronization()
                    .whenSynchronized()
                    .toCompletableFuture()
                    .join();
            String backup = application.node().backups().backup().name();
            ReplicatedMap<String, String> map = application.node().maps().map("m", MapFormat.TEXT, MapFormat.TEXT);

            otherNodesRequestsAreRefused(backup);
            unreadableRequestsAreRefused();
            forgeableRequestsAreRefused();
            if (type == WebApplicationType.SERVLET) {
                assertThat(send("POST", "/store/backup", "", "Cookie", "a=b", "Accept", "text/html"))
                        .as("the application's error page")
                        .startsWith("403")
                        .contains("<html");
            }
            assertThat(map.snapshot()).isEmpty();
            assertThat(application.node().backups().files()).hasSize(1);

            send("POST", "/maps?name=m&key=k&onNode=orders@a", PUT, TYPE, JSON);
            send("POST", "/maps/m?key=url&value=v", "");
            assertThat(map.snapshot()).isEqualTo(Map.of("k", "1.10", "url", "v"));
            assertThat(send("POST", "/maps/m", UTF_8_MARK + PUT, TYPE, JSON)).startsWith("200");
            assertThat(send("POST", "/store/export?onNode=orders@a", "")).contains("1.10");
            assertThat(send("POST", "/store/export?marks=false&file=" + backup, ""))
                    .isEqualTo("200 ");
            assertThat(send("GET", "/?onNode=x", "")).isEqualTo("302 ../p2p?onNode=x");

            application.node().stop();
            assertThat(send("GET", "?onNode=orders@a", "")).startsWith("200").contains("stopped");
        }
    }

    private void otherNodesRequestsAreRefused(String backup) {
        assertThat(List.of(
                        send("GET", "?onNode=orders@b", ""),
                        send("GET", "/auth?onNode=orders@b", ""),
                        send("POST", "/maps/m?onNode=orders@b", PUT, TYPE, JSON),
                        send("POST", "/store/backup", "{\"onNode\": \"orders@b\"}", TYPE, JSON),
                        send("POST", "/store/backup?onNode=", ""),
                        send("POST", "/store/export?onNode=orders@b", ""),
                        send(
                                "POST",
                                "/store/import?onNode=orders@b",
                                "{\"map\":\"m\",\"key\":\"k\",\"value\":\"v\"}",
                                TYPE,
                                Uploads.JSON_LINES),
                        send("DELETE", "/store/" + backup + "?onNode=orders@b", "")))
                .allSatisfy(
                        answer -> assertThat(answer).startsWith("421").contains("wrong_node", "\"node\":\"orders@a\""));
    }

    private void unreadableRequestsAreRefused() {
        for (String type : List.of("text/plain", "application/x-www-form-urlencoded", "nonsense")) {
            assertThat(send("POST", "/maps/m", PUT, TYPE, type))
                    .startsWith("415")
                    .contains(type, JSON);
        }
        assertThat(send("POST", "/maps/m", "\u001f\u008b", TYPE, JSON))
                .startsWith("415")
                .contains("gzip");
        Map.of(
                        "{key: 1}",
                        "double quotes",
                        "{\"key\": \"k\", \"value\": {}}",
                        "goes into a string",
                        PUT + PUT,
                        "x-ndjson",
                        "{\"key\": \"\u00e4\"}",
                        "UTF-8",
                        "{\0}\0",
                        "as UTF-8",
                        "{\"key\": \"k\", \"value\": 1, \"remove\": 1}",
                        "true or false")
                .forEach((body, fix) -> assertThat(send("POST", "/maps/m", body, TYPE, JSON))
                        .startsWith("400")
                        .contains(fix));
        assertThat(send("POST", "/maps/m?key=other", PUT, TYPE, JSON))
                .startsWith("400")
                .contains("differ in 'key'");
        assertThat(send("POST", "/store/export?fiel=x", "")).startsWith("400").contains("fiel");
    }

    private void forgeableRequestsAreRefused() {
        assertThat(send("POST", "/maps/m?key=k&value=v", "", "Origin", "null")).startsWith("403");
        assertThat(send("POST", "/maps/m?key=k&value=v", "", "Sec-Fetch-Site", "cross-site"))
                .startsWith("403")
                .contains("cross_site", "management.endpoints.web.cors");
        assertThat(send("POST", "/maps/m?onNode=orders@b", PUT, TYPE, JSON, "Cookie", "a=b"))
                .startsWith("403")
                .contains("CSRF", "X-XSRF-TOKEN")
                .doesNotContain("orders@a");
    }

    /** Sends each character as one byte. Returns the status, and the location or the body. */
    private String send(String method, String path, String body, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(endpoint + path))
                .method(method, BodyPublishers.ofString(body, ISO_8859_1));
        if (headers.length > 0) {
            request.headers(headers);
        }
        HttpResponse<String> response =
                CLIENT.sendAsync(request.build(), BodyHandlers.ofString()).join();
        return response.statusCode() + " "
                + response.headers().firstValue("Location").orElse(response.body());
    }

    /** Spring Security's protection, for requests with a cookie. */
    static class Csrf {

        @Bean
        @Order(-100)
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
        Filter csrf() {
            CsrfFilter filter = new CsrfFilter(new HttpSessionCsrfTokenRepository());
            filter.setRequireCsrfProtectionMatcher(request -> request.getCookies() != null);
            return filter;
        }

        @Bean
        @Order(-100)
        @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
        WebFilter reactiveCsrf() {
            return (exchange, chain) -> exchange.getRequest().getCookies().isEmpty()
                    ? chain.filter(exchange)
                    : new CsrfWebFilter().filter(exchange, chain);
        }
    }
}
