package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.browser.Page.awaitPage;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ScheduledJob;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import io.barrel.p2p.spring.boot.NodeApplication;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;

/** The console takes each answer of a node for one, and nothing else. */
@Tag("extended")
class ConsoleAnswersIT extends InBrowserTest {

    private static final String SUCCESS = "success";
    private static final String UNKNOWN = "The outcome is unknown";

    /** Each kind of request that the console sends, as method, path and body, in an order in which all succeed. */
    private static final List<String> REQUESTS = List.of(
            "POST caches?name=prices {}",
            "POST maps?name=flags {\"key\":\"sale\",\"value\":\"true\"}",
            "POST rotate/certificate {}",
            "POST rotate/identity {}",
            "POST rotate/rollback-certificate {}",
            "POST rotate/rollback-identity {}",
            "POST schedules?name=invoices {\"change\":\"pause\"}",
            "POST store/backup {}",
            "POST store/export {}",
            "GET summary",
            "GET auth",
            "GET caches",
            "GET connections",
            "GET events",
            "GET gossip",
            "GET keyLocks",
            "GET leaders",
            "GET maps?search=name",
            "GET maps?name=flags&offset=0&limit=20",
            "GET members",
            "GET overlay",
            "GET paths",
            "GET problems",
            "GET reminders",
            "GET reminders?name=trials",
            "GET schedules",
            "GET schedules?name=invoices",
            "GET services",
            "GET shards",
            "GET shards?name=mailboxes",
            "GET store",
            "GET streams",
            "GET trust",
            "GET views",
            "POST leaders?name=rollup {}",
            "POST reminders?name=trials {\"reminder\":\"alice\",\"change\":\"cancel\"}",
            "DELETE schedules?name=retired");

    private static final List<String> OPERATIONS =
            REQUESTS.stream().filter(request -> !request.startsWith("GET")).toList();

    private @Nullable NodeApplication application;

    @BeforeAll
    void start(@TempDir Path directory) {
        application = start(WebApplicationType.SERVLET, List.of(Guard.class), directory);
    }

    private static NodeApplication start(
            WebApplicationType type, List<Class<?>> sources, Path directory, String... properties) {
        NodeApplication started = NodeApplication.start(
                type,
                Stream.concat(sources.stream(), Stream.of(TroubledCluster.LocalCaches.class))
                        .toList(),
                directory,
                Stream.concat(
                                Stream.of("management.endpoint.p2p.access=unrestricted", "barrel.p2p.cache.wrap=true"),
                                Stream.of(properties))
                        .toArray(String[]::new));
        BarrelP2p node = started.node();
        node.synchronization().whenSynchronized().toCompletableFuture().join();
        Recurrence daily = Recurrence.every(Duration.ofDays(1));
        node.schedules().schedule("invoices", daily, run -> {});
        node.reminders()
                .schedule("trials", "alice", Reminder.in(Duration.ofDays(1)))
                .toCompletableFuture()
                .join();
        node.leaders().campaign("rollup");
        node.shards().join("mailboxes", ShardOptions.builder().partitions(2).build(), mock(ShardListener.class));
        ScheduledJob retired = node.schedules().schedule("retired", daily, run -> {});
        awaitPage(() -> assertThat(node.schedules().jobs()).hasSize(2));
        node.schedules().pause("retired").toCompletableFuture().join();
        retired.close();
        awaitPage(() -> {
            assertThat(started.json("/p2p/schedules/retired").path("nodes").size())
                    .isZero();
            assertThat(node.leaders().isLeader("rollup")).isTrue();
            assertThat(node.shards().groups()).hasSize(1);
        });
        return started;
    }

    @AfterEach
    void leave() {
        page().leave();
        guard().reply = null;
        assertThat(browser().complaints()).allMatch(text -> text.matches(".*status of [45]\\d\\d.*"));
    }

    @AfterAll
    void stop() {
        if (application != null) {
            application.close();
        }
    }

    @Test
    void everyAnswerOfTheNodeIsRecognized() {
        load(application());

        assertAllSucceed();
        assertThat(browser().strings("return Object.keys(node.ANSWERS)"))
                .containsExactlyInAnyOrderElementsOf(REQUESTS.stream()
                        .map(request -> request.replaceFirst("\\?name=.*", "/*").replaceFirst("(\\?| \\{).*", ""))
                        .toList());
    }

    @Test
    @Tag("pre-release")
    void answersAreRecognizedOnWebFluxWithTheNamingStrategyOfTheApplication(@TempDir Path directory) {
        try (NodeApplication other = start(
                WebApplicationType.REACTIVE,
                List.of(),
                directory,
                "management.endpoints.jackson.isolated-json-mapper=false",
                "spring.jackson.property-naming-strategy=SNAKE_CASE")) {
            assertThat(other.json("/p2p/auth").has("trust_mode")).isTrue();
            load(other);

            assertAllSucceed();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | application/json | {"code":403,"msg":"No token","total":0,"data":null}
            200 | application/json | {"error":"wrong_node","reason":"It is so."}
            200 | application/json | null
            200 | text/html        | <title>Sign in</title>
            202 | text/plain       | Accepted
            401 | application/json | {"error":"Unauthorized","reason":"No session"}
            403 | text/plain       | Denied
            503 | application/json | {"error":"wrong_node"}
            """)
    void otherAnswerLeavesTheOutcomeUnknownAndNothingIsRepeated(int status, String type, String body) {
        load(application());
        guard().reply = (request, response) -> {
            response.setStatus(status);
            response.setContentType(type);
            response.getOutputStream().write(body.getBytes(UTF_8));
        };

        assertUnknownAndSentOnce(REQUESTS);
    }

    @Test
    void noContentConfirmsOnlyADeletion() {
        load(application());
        guard().reply = (request, response) -> response.setStatus(204);

        assertUnknownAndSentOnce(REQUESTS.stream()
                .filter(request -> !request.startsWith("DELETE"))
                .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 307})
    void operationFollowsNoRedirect(int status) {
        load(application());
        guard().reply = (request, response) -> {
            response.setStatus(status);
            response.setHeader("Location", request.getRequestURI() + "?" + request.getQueryString());
        };

        assertUnknownAndSentOnce(OPERATIONS);
    }

    @Test
    void pageSaysThatTheOutcomeIsUnknownUntilTheNodeAnswersAgain() {
        page().open(application().uri("/actuator/p2p"));
        page().show("security");
        page().ask("Rotate identity");
        guard().reply = (request, response) -> {
            response.setContentType("application/json");
            response.getOutputStream().write("{\"message\":\"No token\"}".getBytes(UTF_8));
        };

        page().confirm();

        awaitPage(() -> {
            assertThat(browser().text("dialog .error"))
                    .startsWith("Rotate identity: not confirmed. " + UNKNOWN)
                    .contains("HTTP 200: No token");
            assertThat(page().status()).startsWith(UNKNOWN);
            assertThat(browser().text("#keys .error")).startsWith(UNKNOWN);
        });
        guard().reply = null;
        awaitPage(() -> assertThat(page().status()).isEqualTo("Live"));
    }

    /** Loads the module that calls the node, without the page, which would send requests of its own. */
    private void load(NodeApplication from) {
        browser().open(from.uri("/actuator/p2p/console/console.css"));
        browser()
                .run(
                        "return import(arguments[0]).then(node => (window.node = node).read('summary'))",
                        from.uri("/actuator/p2p/console/node.js").toString());
    }

    private void assertAllSucceed() {
        assertThat(send(REQUESTS))
                .containsExactlyElementsOf(REQUESTS.stream()
                        .map(request -> request + ": " + SUCCESS)
                        .toList());
    }

    private void assertUnknownAndSentOnce(List<String> requests) {
        guard().answered.set(0);
        assertThat(send(requests)).hasSameSizeAs(requests).allMatch(outcome -> outcome.contains(UNKNOWN));
        assertThat(guard().answered).hasValue(requests.size());
    }

    /** Sends requests one after another, and returns each with its outcome. */
    private List<String> send(List<String> requests) {
        return browser().strings("""
                const [requests, success] = arguments;
                return (async () => {
                    const outcomes = [];
                    for (const request of requests) {
                        const [method, path, body] = request.split(" ");
                        const call = {GET: node.read, POST: node.post, DELETE: node.remove}[method];
                        outcomes.push(`${request}: ${await call(path, body).then(() => success, ({message}) => message)}`);
                    }
                    return outcomes;
                })();
                """, requests, SUCCESS);
    }

    private NodeApplication application() {
        return Objects.requireNonNull(application);
    }

    private Guard guard() {
        return application().context.getBean(Guard.class);
    }

    private interface Reply {

        void write(HttpServletRequest request, HttpServletResponse response) throws IOException;
    }

    /** A filter of the application. While it has a reply, it answers the console's requests in place of the node. */
    static class Guard implements Filter {

        private final AtomicInteger answered = new AtomicInteger();
        private volatile @Nullable Reply reply;

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            Reply given = reply;
            if (given != null
                    && request instanceof HttpServletRequest http
                    && http.getHeader("X-Requested-With") != null) {
                answered.incrementAndGet();
                given.write(http, (HttpServletResponse) response);
            } else {
                chain.doFilter(request, response);
            }
        }
    }
}
