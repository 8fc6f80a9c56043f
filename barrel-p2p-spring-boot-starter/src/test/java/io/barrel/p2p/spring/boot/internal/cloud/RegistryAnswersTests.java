package io.barrel.p2p.spring.boot.internal.cloud;

import static io.barrel.p2p.spring.boot.internal.cloud.RegistryAnswers.GIVE_UP_NANOS;
import static io.barrel.p2p.spring.boot.internal.cloud.RegistryAnswers.MAX_NAMES;
import static io.barrel.p2p.spring.boot.internal.cloud.RegistryAnswers.PATIENCE_NANOS;
import static io.barrel.p2p.spring.boot.internal.cloud.RegistryAnswers.TTL_NANOS;
import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.spring.boot.internal.cloud.RegistryAnswers.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;

/** When other clients are asked, and which calls wait for them, in virtual time. */
class RegistryAnswersTests {

    private static final List<ServiceInstance> LISTED =
            List.of(new DefaultServiceInstance("1", "orders", "listed", 80, false));

    private final AtomicLong now = new AtomicLong();
    private final RegistryAnswers answers = new RegistryAnswers(now::get);
    private final BlockingQueue<Asked> asked = new LinkedBlockingQueue<>();

    /** A question that has reached the clients. */
    private record Asked(Thread thread, CompletableFuture<List<ServiceInstance>> result) {

        void answer(List<ServiceInstance> instances) throws InterruptedException {
            result.complete(instances);
            awaitEnd();
        }

        void awaitEnd() throws InterruptedException {
            thread.join(AWAIT_TIMEOUT.toMillis());
            assertThat(thread.isAlive()).isFalse();
        }
    }

    @AfterEach
    void endQuestions() {
        answers.interrupt();
    }

    private Reply call() {
        return answers.replyFor("orders", () -> {
            Asked question = new Asked(Thread.currentThread(), new CompletableFuture<>());
            asked.add(question);
            try {
                return question.result().get();
            } catch (InterruptedException | ExecutionException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private Asked question() throws InterruptedException {
        return Objects.requireNonNull(asked.poll(AWAIT_TIMEOUT.toSeconds(), SECONDS));
    }

    @Test
    void callsWaitOnlyInTheFirstSecondOfAQuestion() {
        assertThat(call().patience()).isEqualTo(Duration.ofSeconds(1));

        now.set(PATIENCE_NANOS - 1);
        assertThat(call().patience()).isEqualTo(Duration.ofNanos(1));

        now.set(PATIENCE_NANOS);
        assertThat(call().listed()).isCompletedWithValue(List.of());
    }

    @Test
    void waitingCallsShareOneQuestionThatNoneCanCancel() throws InterruptedException {
        call().listed().cancel(true);
        Reply second = call();

        question().answer(LISTED);

        assertThat(second.listed()).isCompletedWithValue(LISTED);
    }

    @Test
    void afterAMissTheClientsAreAskedInTheBackground() throws InterruptedException {
        call();
        question().answer(List.of());

        now.set(TTL_NANOS);
        assertThat(call().listed()).isCompletedWithValue(List.of());

        question().answer(LISTED);
        assertThat(call().listed()).isCompletedWithValue(LISTED);
    }

    @Test
    void failureCountsAsAMiss() throws InterruptedException {
        Reply first = call();
        Asked question = question();
        question.result().completeExceptionally(new IllegalStateException("no agent"));
        question.awaitEnd();

        now.set(TTL_NANOS);
        assertThat(first.listed()).isCompletedWithValue(List.of());
        assertThat(call().listed()).isCompletedWithValue(List.of());
    }

    @Test
    void instancesAreUsedForFiveSecondsAndThenAskedForAgain() throws InterruptedException {
        call();
        question().answer(LISTED);

        now.set(TTL_NANOS - 1);
        assertThat(call().listed()).isCompletedWithValue(LISTED);

        now.set(TTL_NANOS);
        Reply expired = call();
        assertThat(expired.patience()).isEqualTo(Duration.ofSeconds(1));
        question().answer(List.of());
        assertThat(expired.listed()).isCompletedWithValue(List.of());
    }

    @Test
    void lateAnswerCountsWhileTheNextQuestionIsOpen() throws InterruptedException {
        call();
        Asked first = question();
        now.set(2 * TTL_NANOS);
        assertThat(call().listed()).isCompletedWithValue(List.of());

        first.answer(LISTED);
        assertThat(call().listed()).isCompletedWithValue(LISTED);

        now.addAndGet(TTL_NANOS);
        assertThat(call().listed()).isCompletedWithValue(List.of());
    }

    @Test
    void questionThatIsNeverAnsweredMakesWayForAnother() throws InterruptedException {
        call();
        Asked lost = question();

        now.set(GIVE_UP_NANOS);
        call();
        lost.awaitEnd();

        assertThat(call().listed()).isCompletedWithValue(List.of());
        question().answer(LISTED);
        assertThat(call().listed()).isCompletedWithValue(LISTED);
    }

    @Test
    void tooManyNamesDisplaceAnswersButNoOpenQuestion() throws InterruptedException {
        call();
        Asked open = question();
        for (int name = 0; name < MAX_NAMES; name++) {
            assertThat(answers.replyFor("name-" + name, () -> LISTED).listed())
                    .succeedsWithin(AWAIT_TIMEOUT)
                    .isEqualTo(LISTED);
        }

        assertThat(answers.replyFor("name-0", List::of).listed())
                .succeedsWithin(AWAIT_TIMEOUT)
                .isEqualTo(List.of());
        open.answer(LISTED);
        assertThat(call().listed()).isCompletedWithValue(LISTED);
    }
}
