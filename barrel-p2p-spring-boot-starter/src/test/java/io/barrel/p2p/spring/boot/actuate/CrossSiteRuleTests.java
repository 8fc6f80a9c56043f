package io.barrel.p2p.spring.boot.actuate;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.actuate.WriteStamps.Stamp;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpHeaders;
import org.springframework.mock.env.MockEnvironment;

class CrossSiteRuleTests {

    private final MockEnvironment environment = new MockEnvironment();
    private final HttpHeaders headers = new HttpHeaders();

    @ParameterizedTest
    @CsvSource({"same-origin, ALLOWED", "none, ALLOWED", "same-site, CROSS_SITE", "cross-site, CROSS_SITE"})
    void markOfTheBrowserDecides(String site, Stamp stamp) {
        headers.set("Sec-Fetch-Site", site);
        headers.set("Origin", "https://shop.example");
        assertThat(judge("POST")).isEqualTo(stamp);

        headers.set("Content-Type", "application/json");
        assertThat(judge("POST")).isEqualTo(stamp);
        assertThat(judge("DELETE")).isEqualTo(stamp);
    }

    @ParameterizedTest
    @CsvSource({
        ", ALLOWED",
        "http://orders-1:8080, ALLOWED",
        "http://orders-1:8081, CROSS_SITE",
        "http://other-orders-1:8080, CROSS_SITE",
        "null, CROSS_SITE"
    })
    void withoutAMarkTheOriginMustBeTheHost(@Nullable String origin, Stamp stamp) {
        headers.set("Host", "orders-1:8080");
        if (origin != null) {
            headers.set("Origin", origin);
        }

        assertThat(judge("POST")).isEqualTo(stamp);
    }

    @ParameterizedTest
    @CsvSource({
        "DELETE, Accept,           */*,                               ALLOWED",
        "POST,   Content-Type,     application/json; charset=UTF-8,   ALLOWED",
        "POST,   Content-Type,     application/x-ndjson,              ALLOWED",
        "POST,   X-Requested-With, XMLHttpRequest,                    ALLOWED",
        "POST,   X-XSRF-TOKEN,     a,                                 ALLOWED",
        "POST,   X-CSRF-TOKEN,     a,                                 ALLOWED",
        "POST,   Content-Type,     application/x-www-form-urlencoded, CROSS_SITE",
        "POST,   Content-Type,     text/plain; a=application/x-ndjson, CROSS_SITE",
        "POST,   Content-Type,     application/csp-report,            CROSS_SITE",
        "POST,   X-Requested-With, com.example.webview,               CROSS_SITE",
        "POST,   Authorization,    Basic YTpi,                        CROSS_SITE"
    })
    void behindAProxyWithoutAMarkOnlyWhatNeedsAPreflightPasses(String method, String name, String value, Stamp stamp) {
        headers.set("Host", "orders-1:8080");
        headers.set("Origin", "http://shop.example");
        headers.set(name, value);

        assertThat(judge(method)).isEqualTo(stamp);
    }

    @ParameterizedTest
    @CsvSource({
        "allowed-origins,         https://admin.example, POST, ALLOWED",
        "allowed-origin-patterns, https://*.example,     POST, ALLOWED",
        "allowed-origins,         *,                     *,    ALLOWED",
        "allowed-origins,         https://admin.example, GET,  CROSS_SITE",
        "allowed-origins,         https://other.example, POST, CROSS_SITE"
    })
    void corsSettingsMustAllowOriginAndMethod(String property, String origins, String methods, Stamp stamp) {
        environment.setProperty("management.endpoints.web.cors." + property, origins);
        environment.setProperty("management.endpoints.web.cors.allowed-methods", methods);
        environment.setProperty("management.endpoints.web.cors.allow-credentials", "true");
        headers.set("Sec-Fetch-Site", "cross-site");
        headers.set("Origin", "https://admin.example");

        assertThat(judge("POST")).isEqualTo(stamp);
    }

    private Stamp judge(String method) {
        return new CrossSiteRule(environment).judge(method, headers::getFirst);
    }
}
