package io.barrel.p2p.internal.client.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.state.task.RunResult;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How application code ends. */
class InterruptibleRunTests {

    private final InterruptibleRun work = new InterruptibleRun();

    private static final class UnprintableException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new IllegalStateException("no message");
        }
    }

    @Test
    void failureThatCannotBePrintedIsReportedByItsClass() {
        RunResult result = work.run(
                () -> {
                    throw new UnprintableException();
                },
                (failed, failure) -> assertThat(failure.getMessage()).isNotNull());
        assertThat(result.kind()).isEqualTo(RunResult.Kind.FAILED);
        assertThat(result.error()).endsWith("UnprintableException (its message cannot be read)");
    }

    @Test
    void interruptedRunIsRequeuedAndClearsTheInterruptFlag() {
        RunResult result = work.run(
                () -> {
                    work.interrupt(RunResult.REQUEUED);
                    assertThat(new CountDownLatch(1).await(1, TimeUnit.MINUTES)).isTrue();
                },
                (putBack, failure) -> assertThat(failure).isInstanceOf(InterruptedException.class));
        assertThat(result).isEqualTo(RunResult.REQUEUED);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
