package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.browser.Page.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.RoleInCookie;
import jakarta.servlet.Filter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.By;
import org.springframework.boot.WebApplicationType;
import org.springframework.context.annotation.Bean;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.csrf.CsrfTokenRequestAttributeHandler;

/** Where the page is, and who may do what there, in a browser. */
@Tag("pre-release")
class ConsoleAccessIT extends InBrowserTest {

    private static final String UNRESTRICTED = "management.endpoint.p2p.access=unrestricted";
    private static final String NAMES_HIDDEN = "Reminders and their runs are shown only to operators";
    private static final String READ_ONLY = "read-only for you. Operations need " + UNRESTRICTED;
    private static final String KEYS_HIDDEN = "Keys are shown only to operators";

    private @Nullable NodeApplication guarded;
    private @Nullable Path directory;

    @BeforeAll
    void start(@TempDir Path directory) {
        this.directory = directory;
        guarded = start("guarded", WebApplicationType.SERVLET, List.of(ForgeryProtection.class), UNRESTRICTED);
    }

    private NodeApplication start(String name, WebApplicationType type, List<Class<?>> sources, String... properties) {
        Path data = Objects.requireNonNull(directory).resolve(name);
        String[] all = Stream.concat(Stream.of("barrel.p2p.node-name=orders@" + name), Stream.of(properties))
                .toArray(String[]::new);
        return NodeApplication.start(type, sources, data, all);
    }

    @AfterAll
    void stop() {
        if (guarded != null) {
            guarded.close();
        }
    }

    @Test
    void readOnlyEndpointHasNoOperationsWhateverTheWebServer() {
        try (NodeApplication readOnly = start("read-only", WebApplicationType.REACTIVE, List.of())) {
            page().open(readOnly.uri("/actuator/p2p"));
            awaitPage(() -> assertThat(browser().text("#health")).isEqualTo("No problems"));
            assertThat(page().tone()).isEqualTo("good");
            assertThat(page().fact("this-node", "Endpoint")).isEqualTo("read-only");

            assertNoButtons(readOnly, READ_ONLY, NAMES_HIDDEN, KEYS_HIDDEN);
            assertThat(page().fact("keys", "Fingerprint"))
                    .isEqualTo(readOnly.info().fingerprint());
            page().leave();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void buttonsAreShownOnlyToAuthorizedUsers(WebApplicationType type) {
        try (NodeApplication application = start(
                "roles-" + type,
                type,
                List.of(RoleInCookie.class),
                UNRESTRICTED,
                "management.endpoint.p2p.roles=OPERATOR")) {
            page().open(application.uri("/actuator/p2p"));
            assertThat(page().fact("this-node", "Endpoint")).isEqualTo("read-only");
            assertNoButtons(application, READ_ONLY, NAMES_HIDDEN, KEYS_HIDDEN);

            browser().run("document.cookie = 'role=OPERATOR; path=/'");

            rotateIdentity();
            page().show("overview");
            assertThat(page().fact("this-node", "Endpoint")).isEqualTo("unrestricted");
            browser().run("document.cookie = 'role=; path=/; max-age=0'");
            page().leave();
        }
    }

    @Test
    void pageAndItsOperationsAreWhereTheEndpointIs() {
        try (NodeApplication moved = start(
                "moved",
                WebApplicationType.SERVLET,
                List.of(),
                UNRESTRICTED,
                "server.servlet.context-path=/shop",
                "management.server.port=0",
                "management.server.base-path=/ops",
                "management.endpoints.web.base-path=/manage",
                "management.endpoints.web.path-mapping.p2p=cluster/node")) {
            String before = moved.info().fingerprint();
            String port = moved.context.getEnvironment().getProperty("local.management.port");

            page().open(URI.create("http://localhost:" + port + "/ops/manage/cluster/node"));

            assertThat(page().nodes()).containsExactly("orders@moved");
            rotateIdentity();
            assertThat(moved.info().fingerprint()).isNotEqualTo(before);
            page().leave();
        }
    }

    @Test
    void pageSendsBackTheTokenThatSpringSecurityGaveIt() {
        String before = guarded().info().fingerprint();

        page().open(guarded().uri("/actuator/p2p"));
        rotateIdentity();

        String after = guarded().info().fingerprint();
        assertThat(after).isNotEqualTo(before);
        assertThat(guarded().send("POST", "/p2p/rotate/identity", null).statusCode())
                .as("without the token")
                .isEqualTo(403);
        assertThat(guarded().info().fingerprint()).isEqualTo(after);
    }

    @Test
    void pageOfAnotherSiteCannotSendAnOperationInTheNameOfTheUser() throws IOException {
        String before = guarded().info().fingerprint();
        page().open(guarded().uri("/actuator/p2p"));
        String form = "<!doctype html><title>other</title><form method=post action='%s'><button>Win</button></form>"
                .formatted(guarded().uri("/actuator/p2p/rotate/identity"));

        try (Site other = new Site(form)) {
            browser().open(other.address());
            browser().find(By.tagName("button")).click();
            awaitPage(() -> assertThat(browser().text("body")).contains("status=403"));
        }

        assertThat(guarded().info().fingerprint()).isEqualTo(before);
        awaitComplaint("/p2p/rotate/identity", "403");
    }

    @Test
    void pageOfAnotherSiteCannotSendAnOperationWithoutCsrfProtectionEither() throws IOException {
        try (NodeApplication open = start("open", WebApplicationType.SERVLET, List.of(), UNRESTRICTED);
                Site other = new Site("<!doctype html><title>other</title>")) {
            String before = open.info().fingerprint();
            browser().open(other.address());

            browser()
                    .run("fetch('%s', {method: 'POST', mode: 'no-cors'})"
                            .formatted(open.uri("/actuator/p2p/rotate/identity")));

            awaitComplaint("/p2p/rotate/identity", "403");
            assertThat(open.info().fingerprint()).isEqualTo(before);
        }
    }

    @Test
    void pageInsideAnotherShowsTheNodeButNoOperations() throws IOException {
        String frame = "<!doctype html><title>other</title><iframe src='%s' width=900 height=700></iframe>"
                .formatted(guarded().uri("/actuator/p2p"));

        try (Site other = new Site(frame)) {
            browser().open(other.address());
            browser().enterFrame();
            awaitPage(() -> assertThat(page().fact("this-node", "Endpoint")).isEqualTo("unrestricted"));
            assertNoButtons(guarded(), "no buttons inside a frame", "alice", "sale");
            page().leave();
        }
    }

    @Test
    void nodeThatDoesNotAnswerIsShownAsSilentUntilItIsBack() {
        page().open(guarded().uri("/actuator/p2p"));

        browser().network(false);
        awaitPage(() -> assertThat(page().status()).startsWith("No answer since "));
        assertThat(page().tone()).isEqualTo("bad");
        assertThat(browser().has(By.cssSelector("#health[hidden]"))).isTrue();
        browser().network(true);

        awaitPage(() -> assertThat(page().status()).isEqualTo("Live"));
        assertThat(awaitComplaints(1)).allMatch(text -> text.contains("net::ERR_INTERNET_DISCONNECTED"));
    }

    /** Goes through the views with a job, a reminder, an election and a key, each with buttons for an operator. */
    private void assertNoButtons(NodeApplication application, String why, String inTopic, String inMap) {
        BarrelP2p node = application.node();
        node.schedules().schedule("invoices", Recurrence.every(Duration.ofDays(1)), run -> {});
        node.reminders().schedule("trials", "alice", Reminder.in(Duration.ofDays(1)));
        node.leaders().campaign("rollup");
        node.maps().map("flags", MapFormat.TEXT, MapFormat.TEXT).put("sale", "true");

        page().show("jobs");
        page().openRow("reminders", "trials");
        assertNoButtonsBeside("invoices", inTopic);
        assertExplained(why, "jobs", "reminders");
        page().show("leaders");
        awaitPage(() -> assertThat(page().rows("leaders", "Elections by name"))
                .anyMatch(row -> row.startsWith("rollup | " + application.name())));
        assertNoButtonsBeside("rollup");
        assertExplained(why, "leaders");
        page().show("data");
        page().openRow("maps", "flags");
        assertNoButtonsBeside(inMap, "no backup");
        assertExplained(why, "maps", "backups");
        assertThat(browser().has(By.cssSelector("#database[hidden]"))).isTrue();
        page().show("security");
        assertNoButtonsBeside("Fingerprint");
        assertExplained(why, "keys");
    }

    private void assertExplained(String why, String... panels) {
        awaitPage(() ->
                assertThat(panels).allSatisfy(id -> assertThat(page().panel(id)).containsOnlyOnce(why)));
    }

    private void assertNoButtonsBeside(String... texts) {
        awaitPage(() -> assertThat(browser().text("main")).contains(texts));
        assertThat(browser().has(By.tagName("button"))).isFalse();
    }

    private void rotateIdentity() {
        page().show("security");
        page().operate("Rotate identity");
    }

    private NodeApplication guarded() {
        return Objects.requireNonNull(guarded);
    }

    /** What Spring Security does to requests of a browser when it keeps its token in a cookie. */
    static class ForgeryProtection {

        @Bean
        Filter csrf() {
            CsrfTokenRequestAttributeHandler plain = new CsrfTokenRequestAttributeHandler();
            // Sets the cookie with the first answer.
            plain.setCsrfRequestAttributeName(null);
            CsrfFilter filter = new CsrfFilter(CookieCsrfTokenRepository.withHttpOnlyFalse());
            filter.setRequestHandler(plain);
            return filter;
        }
    }

    /** A page of another site: to a browser, 127.0.0.1 is not localhost. */
    private static final class Site implements AutoCloseable {

        private final HttpServer server;

        Site(String page) throws IOException {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                boolean found = exchange.getRequestURI().getPath().equals("/");
                byte[] body = (found ? page : "").getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", "text/html");
                exchange.sendResponseHeaders(found ? 200 : 204, found ? body.length : -1);
                exchange.getResponseBody().write(body);
                exchange.close();
            });
            server.start();
        }

        URI address() {
            return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }
}
