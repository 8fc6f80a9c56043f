package com.example.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.BarrelP2p;
import java.net.CookieManager;
import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;

/** Who may look and who may rotate: programs, and the console in a browser, whose requests these are. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class AccessTests {

    private static final String ROTATE = "/actuator/p2p/rotate/identity";
    private static final String VIEWER = basic("vera:look");
    private static final String OPERATOR = basic("oscar:rotate");

    private final CookieManager cookies = new CookieManager();
    private final HttpClient http = HttpClient.newBuilder()
            .cookieHandler(cookies)
            .followRedirects(HttpClient.Redirect.NORMAL)
            .build();

    @LocalServerPort
    private int port;

    @Autowired
    private BarrelP2p node;

    @Test
    void viewerLooksButDoesNotRotate() throws Exception {
        String before = fingerprint();

        assertThat(send(get("/actuator/p2p").header("Authorization", VIEWER)).body())
                .contains("\"access\":\"read_only\"");
        assertThat(send(get("/actuator/p2p/members").header("Authorization", VIEWER))
                        .statusCode())
                .isEqualTo(200);
        assertThat(send(post(ROTATE).header("Authorization", VIEWER)).statusCode())
                .isEqualTo(403);
        assertThat(fingerprint()).isEqualTo(before);
    }

    @Test
    void operatorRotatesWithOneCommand() throws Exception {
        String before = fingerprint();

        assertThat(send(get("/actuator/p2p").header("Authorization", OPERATOR)).body())
                .contains("\"access\":\"unrestricted\"");
        assertThat(send(post(ROTATE).header("Authorization", OPERATOR)).statusCode())
                .isEqualTo(200);
        assertThat(fingerprint()).isNotEqualTo(before);
    }

    @Test
    void consoleRotatesAtTheFirstClickAfterALoginByForm() throws Exception {
        HttpResponse<String> form = send(browser(get("/actuator/p2p")));
        assertThat(form.uri().getPath()).isEqualTo("/login");
        Matcher token = Pattern.compile("name=\"_csrf\"[^>]*value=\"([^\"]+)\"").matcher(form.body());
        assertThat(token.find()).isTrue();

        HttpResponse<String> page = send(browser(HttpRequest.newBuilder(uri("/login"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Origin", uri("").toString())
                .POST(BodyPublishers.ofString("username=oscar&password=rotate&_csrf=" + token.group(1)))));

        assertThat(page.uri().getPath()).isEqualTo("/actuator/p2p");
        assertThat(page.body()).contains("Barrel P2P console");
        assertThat(click().statusCode()).isEqualTo(200);
        assertThat(click().statusCode()).as("the second click").isEqualTo(200);
    }

    @Test
    void consoleRotatesAtTheFirstClickAfterABasicLogin() throws Exception {
        assertThat(send(browser(get("/actuator/p2p")).header("Authorization", OPERATOR))
                        .body())
                .contains("Barrel P2P console");

        assertThat(click("Authorization", OPERATOR).statusCode()).isEqualTo(200);
    }

    @Test
    void pageOfAnotherSiteRotatesNothingInTheNameOfAnOperator() throws Exception {
        send(browser(get("/actuator/p2p")).header("Authorization", OPERATOR));
        String before = fingerprint();

        HttpRequest.Builder form = browser(post(ROTATE)).header("Authorization", OPERATOR);
        assertThat(send(form.copy().header("Origin", "http://elsewhere.example"))
                        .uri()
                        .getPath())
                .isEqualTo("/login");
        assertThat(send(form.copy().header("Sec-Fetch-Site", "cross-site"))
                        .uri()
                        .getPath())
                .isEqualTo("/login");
        assertThat(fingerprint()).isEqualTo(before);
    }

    @Test
    void nobodyLooksWithoutALoginAndNoWindowAsksForOneInTheMiddleOfThePage() throws Exception {
        assertThat(send(get("/actuator/p2p")).statusCode()).isEqualTo(401);
        HttpResponse<String> expired = send(get("/actuator/p2p").header("X-Requested-With", "XMLHttpRequest"));
        assertThat(expired.statusCode()).isEqualTo(401);
        assertThat(expired.headers().firstValue("WWW-Authenticate")).isEmpty();
        assertThat(send(get("/actuator/health")).statusCode()).isEqualTo(200);
    }

    /** What the console sends when a rotation is confirmed. */
    private HttpResponse<String> click(String... headers) throws Exception {
        String token = cookies.getCookieStore().getCookies().stream()
                .filter(cookie -> cookie.getName().equals("XSRF-TOKEN"))
                .map(HttpCookie::getValue)
                .findFirst()
                .orElseThrow();
        HttpRequest.Builder request = post(ROTATE)
                .header("X-Requested-With", "XMLHttpRequest")
                .header("X-XSRF-TOKEN", token)
                .header("Origin", uri("").toString())
                .header("Sec-Fetch-Site", "same-origin");
        return send(headers.length == 0 ? request : request.headers(headers));
    }

    private HttpRequest.Builder get(String path) {
        return HttpRequest.newBuilder(uri(path)).header("Accept", "application/json");
    }

    private HttpRequest.Builder post(String path) {
        return get(path).POST(BodyPublishers.noBody());
    }

    private static HttpRequest.Builder browser(HttpRequest.Builder request) {
        return request.setHeader("Accept", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8");
    }

    private URI uri(String path) {
        return URI.create("http://localhost:" + port + path);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private String fingerprint() {
        return node.node().orElseThrow().fingerprint();
    }

    private static String basic(String user) {
        return "Basic " + Base64.getEncoder().encodeToString(user.getBytes());
    }
}
