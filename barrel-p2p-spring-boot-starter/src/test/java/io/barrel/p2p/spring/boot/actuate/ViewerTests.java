package io.barrel.p2p.spring.boot.actuate;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.map.MapFormat;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.Reminders;
import io.barrel.p2p.spring.boot.NodeApplication;
import io.barrel.p2p.spring.boot.RoleInCookie;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;

/** A caller who may not operate gets counts in place of map keys and reminder names. */
@Tag("long")
class ViewerTests {

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void onlyOperatorsSeeAndSearchKeysAndNames(WebApplicationType type, @TempDir Path directory) {
        try (NodeApplication application = NodeApplication.start(
                type,
                List.of(RoleInCookie.class),
                directory,
                "barrel.p2p.claim.arrival-timeout=0s",
                "management.endpoint.p2p.access=unrestricted",
                "management.endpoint.p2p.roles=OPERATOR")) {
            application
                    .node()
                    .maps()
                    .map("resets", MapFormat.TEXT, MapFormat.TEXT)
                    .put("secret", "a")
                    .toCompletableFuture()
                    .join();
            Reminders reminders = application.node().reminders();
            reminders.handle("trials", run -> {
                throw new IllegalStateException("No customer secret");
            });
            reminders.schedule("trials", "secret", Reminder.in(Duration.ZERO).attempts(1));
            await().atMost(LONG_AWAIT_TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(get(application, "VIEWER", "events")).contains("reminder_failed"));

            for (String path :
                    List.of("maps/resets", "maps?name=resets", "reminders/trials", "reminders/trials?state=failed")) {
                assertThat(get(application, "OPERATOR", path)).contains("secret");
                assertThat(get(application, "VIEWER", path))
                        .contains("\"total\":1,\"matching\":1", "Shown\":false")
                        .doesNotContain("secret");
            }
            for (String path : List.of(
                    "maps/resets?search=sec",
                    "maps/resets?key=secret",
                    "reminders/trials?search=sec",
                    "reminders/trials?reminder=secret")) {
                assertThat(get(application, "OPERATOR", path)).contains("secret");
                assertThat(get(application, "VIEWER", path)).startsWith("403").contains("not_permitted", "show-values");
            }
            assertThat(get(application, "OPERATOR", "events")).contains("the reminder secret", "No customer secret");
            for (String path : List.of("events", "problems", "reminders", "maps", "schedules", "sync")) {
                assertThat(get(application, "VIEWER", path)).startsWith("200").doesNotContain("secret");
            }

            application.node().stop();
            assertThat(List.of(
                            reminders.schedule("trials", "secret", Reminder.in(Duration.ZERO)),
                            reminders.cancel("trials", "secret")))
                    .as("failures, which problems and the errors of jobs quote")
                    .allSatisfy(call -> assertThat(call.toCompletableFuture())
                            .failsWithin(LONG_AWAIT_TIMEOUT)
                            .withThrowableThat()
                            .withMessageContaining("trials")
                            .withMessageNotContaining("secret"));
        }
    }

    private static String get(NodeApplication application, String role, String path) {
        HttpRequest request = HttpRequest.newBuilder(application.uri("/actuator/p2p/" + path))
                .header("Cookie", "role=" + role)
                .build();
        HttpResponse<String> response =
                CLIENT.sendAsync(request, BodyHandlers.ofString()).join();
        return response.statusCode() + " " + response.body();
    }
}
