package io.barrel.p2p.internal.base.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.internal.base.memory.StackTraceThrottle.Trace;
import io.barrel.p2p.internal.base.text.Redaction;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class StackTraceThrottleTests {

    private long now;
    private final StackTraceThrottle traces = new StackTraceThrottle(() -> now);

    @Test
    void equalTraceIsPrintedOnceAMinuteAndItsExceptionsAreNamedInBetween() {
        assertPrinted(at(1, new IllegalStateException("order 1", at(2, new IOException("full")))));

        now += StackTraceThrottle.PERIOD_MILLIS - 1;
        Throwable second = at(1, new IllegalStateException("order\n2", at(2, new IOException())));

        assertThat(traces.of(second))
                .isEqualTo(new Trace(
                        null,
                        " (java.lang.IllegalStateException: order\\n2; java.io.IOException; the stack trace was logged"
                                + " before)"));
        now++;
        assertPrinted(second);
    }

    @Test
    void traceThatDiffersInAClassAFrameACauseOrASuppressedExceptionIsPrinted() {
        assertPrinted(at(1, new IOException()));
        assertPrinted(at(1, new IllegalStateException()));
        assertPrinted(at(2, new IOException()));
        assertPrinted(at(1, new IOException(at(2, new IOException()))));
        assertPrinted(at(1, new IOException(at(3, new IOException()))));
        Throwable suppressing = at(1, new IOException());
        suppressing.addSuppressed(at(4, new IOException()));
        assertPrinted(suppressing);
    }

    @Test
    void suffixLeavesOutWhatTheLineQuotes() {
        Throwable failure = at(1, new IOException("full"));
        assertPrinted(failure);

        assertThat(traces.of(failure, failure.toString()).suffix()).isEqualTo(" (the stack trace was logged before)");
    }

    @Test
    void suffixHasWhatAnExceptionSaysBeyondItsMessage() {
        Throwable failure = new IOException("full") {
            @Override
            public String getLocalizedMessage() {
                return "state 53100";
            }
        };
        assertPrinted(failure);

        assertThat(traces.of(failure).suffix()).contains(": state 53100;", ": full;");
    }

    @Test
    void redactedFailuresAreToldApartAndStayRedacted() {
        assertPrinted(Redaction.of(at(1, new IOException("secret"))));
        assertPrinted(Redaction.of(at(1, new IllegalStateException("secret"))));

        assertThat(traces.of(Redaction.of(at(1, new IOException("secret")))).suffix())
                .contains("java.io.IOException")
                .doesNotContain("secret");
    }

    @Test
    void cycleOfCausesIsAlwaysPrinted() {
        Throwable first = new IOException();
        first.initCause(new IOException(first));

        assertPrinted(first);
        assertPrinted(first);
    }

    @Test
    void forgottenTraceIsPrintedAgain() {
        for (int line = 0; line <= StackTraceThrottle.MAX_TRACES; line++) {
            assertPrinted(at(line, new IOException()));
        }

        assertThat(traces.of(at(1, new IOException())).cause()).isNull();
        assertPrinted(at(0, new IOException()));
    }

    private void assertPrinted(Throwable failure) {
        assertThat(traces.of(failure)).isEqualTo(new Trace(failure, ""));
    }

    private static Throwable at(int line, Throwable failure) {
        failure.setStackTrace(new StackTraceElement[] {new StackTraceElement("Shop", "order", "Shop.java", line)});
        return failure;
    }
}
