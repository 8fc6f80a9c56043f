package io.barrel.p2p.sample;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.ArgumentMatchers.same;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.barrel.p2p.gossip.GossipException;
import io.barrel.p2p.sample.MessageBoard.Post;
import io.barrel.p2p.sample.ReminderBoard.Waiting;
import io.barrel.p2p.schedule.Cancelled;
import io.barrel.p2p.schedule.Reminder;
import io.barrel.p2p.schedule.ReminderStatus;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pReminders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

class ReminderBoardTests {

    private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");

    private final P2pReminders reminders = mock();
    private final P2pTemplate template = mock();
    private final EventFeed feed = new EventFeed();
    private final ReminderBoard board = new ReminderBoard(reminders, new MessageBoard(template, mock(), feed), feed);

    @Test
    void eachReminderHasANameOfItsOwn() {
        Reminder when = Reminder.in(Duration.ofSeconds(10));
        given(reminders.schedule(anyString(), anyString(), any(), any()))
                .willReturn(CompletableFuture.completedFuture(null));

        assertThat(board.remind("tea", when)).isCompleted();
        assertThat(board.remind("tea", when)).isCompleted();

        ArgumentCaptor<String> names = ArgumentCaptor.captor();
        verify(reminders, times(2)).schedule(eq("board"), names.capture(), same(when), eq("tea"));
        assertThat(names.getAllValues()).doesNotHaveDuplicates();
        assertThat(feed.touches()).isEqualTo(2);
    }

    @Test
    void textsThatAreBlankOrTooLongAreRefused() {
        Reminder when = Reminder.in(Duration.ZERO);

        assertThatIllegalArgumentException().isThrownBy(() -> board.remind(" ", when));
        assertThatIllegalArgumentException().isThrownBy(() -> board.remind("x".repeat(201), when));
        verify(reminders, never()).schedule(anyString(), anyString(), any(), any());
    }

    @Test
    void nodeThatHandlesAReminderPostsIt() {
        given(template.publish(anyString(), any(Post.class))).willReturn(CompletableFuture.completedFuture(null));
        String longest = "x".repeat(ReminderBoard.LONGEST);

        board.on(longest);

        ArgumentCaptor<Post> posted = ArgumentCaptor.captor();
        verify(template).publish(anyString(), posted.capture());
        assertThat(posted.getValue().text()).isEqualTo("Reminder: " + longest);
    }

    @Test
    void handlerFailsIfItCannotPostSoThatTheReminderFiresAgain() {
        given(template.publish(anyString(), any(Post.class)))
                .willReturn(CompletableFuture.failedFuture(new GossipException("The node is not running")));

        assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> board.on("tea"));
    }

    @Test
    void pendingRemindersAreListedTheNextOneFirst() {
        List<ReminderStatus> known = List.of(
                reminder("a", "later", Optional.of(NOON.plusSeconds(1))),
                reminder("b", "has come", Optional.empty()),
                reminder("c", "grüße", Optional.of(NOON)));
        given(reminders.list("board")).willReturn(known);

        assertThat(board.waiting())
                .containsExactly(new Waiting("c", NOON, "grüße"), new Waiting("a", NOON.plusSeconds(1), "later"));
    }

    @Test
    void cancelReportsWhatItWasDoing() {
        given(reminders.cancel("board", "a")).willReturn(CompletableFuture.completedFuture(Cancelled.WAITING));

        assertThat(board.cancel("a")).isCompletedWithValue(Cancelled.WAITING);
        assertThat(feed.touches()).isEqualTo(1);
    }

    private ReminderStatus reminder(String name, String text, Optional<Instant> next) {
        ReminderStatus reminder = mock();
        given(reminder.name()).willReturn(name);
        given(reminder.next()).willReturn(next);
        given(reminders.payload(reminder, String.class)).willReturn(text);
        return reminder;
    }
}
