package io.barrel.p2p.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barrel.p2p.NodeFailure;
import io.barrel.testsupport.Timeouts;
import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SupervisorTests {

    private volatile boolean outOfThreads = true;

    @Test
    void stopDoesNotWaitUntilAThreadCanBeStarted() throws ReflectiveOperationException {
        Supervisor supervisor = withoutThread();
        Thread failing = new Thread(() -> supervisor.accept(new OutOfMemoryError("of the test")));
        failing.start();
        try {
            await().until(() -> supervisor.failure().isPresent());

            assertThat(CompletableFuture.runAsync(supervisor::close)).succeedsWithin(Timeouts.AWAIT_TIMEOUT);

            await().until(() -> !failing.isAlive());
            assertThat(supervisor.failure().map(NodeFailure::isPermanent)).contains(true);
        } finally {
            outOfThreads = false;
        }
    }

    /** A supervisor whose thread fails to start, as at the limit of the system. */
    @SuppressWarnings("NullAway") // only that thread uses the node
    private Supervisor withoutThread() throws ReflectiveOperationException {
        Supervisor supervisor = new Supervisor(null, new RestartLimit());
        Field thread = Supervisor.class.getDeclaredField("thread");
        thread.setAccessible(true);
        thread.set(supervisor, new Thread() {
            @Override
            public synchronized void start() {
                if (outOfThreads) {
                    throw new OutOfMemoryError("unable to create native thread");
                }
            }
        });
        return supervisor;
    }
}
