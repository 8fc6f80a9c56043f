package io.barrel.p2p.internal.base.concurrent;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApplicationCodeTests {

    private final ApplicationExecutor executor = new ApplicationExecutor(Executors.newSingleThreadExecutor(), 1);
    private final List<Throwable> failures = new ArrayList<>();
    private final List<Boolean> flags = new ArrayList<>();

    private static final class RecursiveException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            return "refused: " + this;
        }
    }

    @AfterEach
    void stop() {
        executor.shutdownNow();
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // compared by identity
    void unprintableCauseIsReplacedAndTheRestIsKept() {
        Throwable thrown = new IllegalStateException("shipping failed", new RecursiveException());

        boolean returned = ApplicationCode.run(
                () -> {
                    throw thrown;
                },
                failures::add);

        StringWriter printed = new StringWriter();
        failures.get(0).printStackTrace(new PrintWriter(printed));
        assertThat(returned).isFalse();
        assertThat(Throwables.original(failures.get(0)) == thrown).isTrue();
        assertThat(printed.toString())
                .startsWith("java.lang.IllegalStateException: shipping failed")
                .contains(RecursiveException.class.getName() + " (its message cannot be read)")
                .contains("unprintableCauseIsReplacedAndTheRestIsKept");
    }

    @Test
    @SuppressWarnings("ReferenceEquality") // compared by identity
    void printableFailureIsPassedOnAsItIsEvenWithACycle() {
        Throwable first = new IllegalStateException("first");
        first.initCause(new IllegalStateException("second", first));

        assertThat(Throwables.printable(first) == first).isTrue();
    }

    @Test
    void failureWithManySuppressedOnesIsPassedOnAsItIs() {
        Throwable failure = new IllegalStateException("the import has failed");
        for (int row = 0; row < 5_000; row++) {
            failure.addSuppressed(new IllegalArgumentException("row " + row));
        }

        assertThat(Throwables.printable(failure).getClass()).isEqualTo(IllegalStateException.class);
    }

    @Test
    void flagOfACallersThreadStays() {
        interruptInACall();

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void onlyTheOutermostCallClearsTheFlag() {
        inTask(() -> {
            ApplicationCode.run(this::interruptInACall, failures::add);
            flags.add(Thread.currentThread().isInterrupted());
        });

        assertThat(flags).containsExactly(true, false);
    }

    @Test
    void eachListenerOfAMulticastIsAnOutermostCall() {
        inTask(() -> ApplicationCode.run(() -> ApplicationCode.multicast(this::interruptInACall), failures::add));

        assertThat(flags).containsExactly(false);
    }

    @Test
    void flagStaysOnceTheExecutorIsShutDown() {
        inTask(() -> {
            executor.shutdown();
            interruptInACall();
        });

        assertThat(flags).containsExactly(true);
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // on Java 17, the stage that fails never completes
    void unprintableFailureOfACallbackSkipsNoOther() {
        NodeFuture<String> reply = new NodeFuture<>();
        reply.thenRun(() -> flags.add(true));
        reply.thenRun(() -> {
            throw new RecursiveException();
        });
        reply.thenRun(() -> flags.add(true));

        assertThat(reply.complete("yes")).isTrue();
        assertThat(flags).hasSize(2);
    }

    private void interruptInACall() {
        ApplicationCode.run(() -> Thread.currentThread().interrupt(), failures::add);
        flags.add(Thread.currentThread().isInterrupted());
    }

    private void inTask(Runnable task) {
        assertThat(executor.submit(task)).succeedsWithin(AWAIT_TIMEOUT);
    }
}
