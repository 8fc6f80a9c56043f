package io.barrel.p2p.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How application code ends. */
class InterruptibleTests {

    private final Interruptible work = new Interruptible();

    private static final class Unspeakable extends RuntimeException {

        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new IllegalStateException("no message");
        }
    }

    @Test
    void runEndsThoughItsFailureCannotBeLogged() {
        Result result = work.run(
                () -> {
                    throw new Unspeakable();
                },
                (failed, failure) -> assertThat(failure.getMessage()).isNotNull());
        assertThat(result.kind()).isEqualTo(Result.Kind.FAILED);
        assertThat(result.error()).endsWith("Unspeakable");
    }

    @Test
    void whatIsInterruptedIsPutBackAndLeavesTheThreadAsItWas() {
        Result result = work.run(
                () -> {
                    work.interrupt(Result.PUT_BACK);
                    assertThat(new CountDownLatch(1).await(1, TimeUnit.MINUTES)).isTrue();
                },
                (putBack, failure) -> assertThat(failure).isInstanceOf(InterruptedException.class));
        assertThat(result).isEqualTo(Result.PUT_BACK);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
