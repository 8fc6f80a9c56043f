package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import io.barrel.p2p.store.StoreException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;

class ReminderControllerTests {

    private final P2pReminders reminders = mock();
    private final MockMvcTester mvc =
            MockMvcTester.of(new ReminderController(new ReminderBoard(reminders, mock(), new EventFeed())));

    @ParameterizedTest
    @ValueSource(strings = {"\"in\": \"PT10S\"", "\"at\": \"2099-01-02T03:04:05Z\""})
    void reminderThatIsOnDiskIsAccepted(String time) {
        willSchedule(CompletableFuture.completedFuture(null));

        assertThat(post("{\"text\": \"tea\", " + time + "}")).hasStatus(202);
        verify(reminders).schedule(anyString(), anyString(), any(), eq("tea"));
    }

    @Test
    void reminderThatIsNotOnDiskIsAcceptedBecauseItFiresAnyway() {
        willSchedule(CompletableFuture.failedFuture(
                new StoreException(StoreException.Reason.DISK_FULL, "The disk is full", null)));

        assertThat(post("{\"text\": \"tea\", \"in\": \"PT10S\"}")).hasStatus(202);
    }

    @Test
    void nodeThatIsStoppedReportsIt() {
        willSchedule(CompletableFuture.failedFuture(new IllegalStateException("this node has stopped")));

        assertThat(post("{\"text\": \"tea\", \"in\": \"PT10S\"}"))
                .hasStatus(503)
                .bodyJson()
                .extractingPath("$.detail")
                .isEqualTo("this node has stopped");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"in\": \"PT10S\"} | 1 to 200 characters",
                "{\"text\": \" \", \"in\": \"PT10S\"} | 1 to 200 characters",
                "{\"text\": \"tea\"} | needs a time",
                "{\"text\": \"tea\", \"at\": \"2020-01-02T03:04:05Z\"} | has not passed",
                "{\"text\": \"tea\", \"at\": \"+1000000000-01-02T03:04:05Z\"} | before 2100",
                "{\"text\": \"tea\", \"in\": \"-PT1S\"} | from 0 to 36,500 days"
            })
    void invalidReminderIsRefusedWithAReason(String json, String reason) {
        assertThat(post(json))
                .hasStatus(400)
                .bodyJson()
                .extractingPath("$.detail")
                .asString()
                .contains(reason);
        verify(reminders, never()).schedule(anyString(), anyString(), any(), any());
    }

    @Test
    void formOfAnotherSiteIsRefused() {
        assertThat(mvc.post()
                        .uri("/api/reminders")
                        .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                        .content("text=tea&in=PT10S"))
                .hasStatus(415);
        verify(reminders, never()).schedule(anyString(), anyString(), any(), any());
    }

    @Test
    void cancelReportsWhatTheReminderWasDoing() {
        given(reminders.cancel("board", "1")).willReturn(CompletableFuture.completedFuture(Cancelled.NOT_FOUND));

        assertThat(mvc.delete().uri("/api/reminders/1"))
                .hasStatusOk()
                .bodyText()
                .isEqualTo("\"NOT_FOUND\"");
    }

    private void willSchedule(CompletableFuture<Void> outcome) {
        given(reminders.schedule(anyString(), anyString(), any(), any())).willReturn(outcome);
    }

    private MvcTestResult post(String json) {
        return mvc.post()
                .uri("/api/reminders")
                .contentType(MediaType.APPLICATION_JSON)
                .content(json)
                .exchange();
    }
}
