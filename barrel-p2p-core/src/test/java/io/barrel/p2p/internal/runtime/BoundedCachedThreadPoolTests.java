package io.barrel.p2p.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Two tasks may run, and two more may wait. */
class BoundedCachedThreadPoolTests {

    private final List<Thread> made = new CopyOnWriteArrayList<>();
    private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
    private final List<String> ran = new CopyOnWriteArrayList<>();
    private final CountDownLatch first = new CountDownLatch(1);
    private final CountDownLatch second = new CountDownLatch(1);

    private volatile Runnable beforeNewThread = () -> {};
    private final BoundedCachedThreadPool pool = new BoundedCachedThreadPool(2, 2, task -> {
        beforeNewThread.run();
        Thread thread = new Thread(task);
        thread.setUncaughtExceptionHandler((failed, failure) -> uncaught.add(failure));
        made.add(thread);
        return thread;
    });

    @AfterEach
    void end() {
        pool.shutdownNow();
    }

    private void occupyBoth() {
        for (CountDownLatch end : List.of(first, second)) {
            pool.execute(() -> {
                try {
                    end.await();
                } catch (InterruptedException e) {
                    ran.add("interrupted");
                }
            });
        }
    }

    @Test
    void tasksOneAfterTheOtherShareAThread() {
        for (int i = 0; i < 3; i++) {
            CompletableFuture.runAsync(() -> {}, pool).join();
            await().until(() -> made.get(0).getState() == Thread.State.TIMED_WAITING);
        }

        assertThat(made).hasSize(1);
    }

    @Test
    void furtherTasksWaitInOrderAndTooManyAreRefused() {
        occupyBoth();
        pool.execute(() -> ran.add("a"));
        pool.execute(() -> ran.add("b"));
        assertThatExceptionOfType(RejectedExecutionException.class).isThrownBy(() -> pool.execute(() -> ran.add("c")));
        assertThat(ran).isEmpty();

        first.countDown();

        await().untilAsserted(() -> assertThat(ran).containsExactly("a", "b"));
        assertThat(made).hasSize(2);
    }

    @Test
    void failureAndInterruptOfATaskDoNotReachTheNext() {
        Error failure = new OutOfMemoryError("of the test");
        occupyBoth();
        pool.execute(() -> {
            Thread.currentThread().interrupt();
            throw failure;
        });
        pool.execute(() -> ran.add(Thread.currentThread().isInterrupted() ? "interrupted" : "a"));

        first.countDown();

        await().untilAsserted(() -> assertThat(ran).containsExactly("a"));
        assertThat(uncaught).containsExactly(failure);
    }

    @Test
    void shutdownRefusesNewTasksAndRunsThoseThatWait() throws InterruptedException {
        occupyBoth();
        pool.execute(() -> ran.add("a"));

        pool.shutdown();
        assertThatExceptionOfType(RejectedExecutionException.class).isThrownBy(() -> pool.execute(() -> ran.add("b")));
        first.countDown();
        second.countDown();

        assertThat(pool.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(ran).containsExactly("a");
    }

    @Test
    void shutdownNowInterruptsThoseThatRunAndReturnsThoseThatWait() throws InterruptedException {
        Runnable waiting = () -> ran.add("a");
        occupyBoth();
        pool.execute(waiting);

        assertThat(pool.shutdownNow()).containsExactly(waiting);

        assertThat(pool.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
        assertThat(ran).containsExactly("interrupted", "interrupted");
    }

    @Test
    void taskThatComesWhileAllThreadsFailToStartIsNotStranded() {
        Semaphore failing = new Semaphore(0);
        beforeNewThread = () -> {
            if (Thread.currentThread().getName().equals("failing")) {
                failing.acquireUninterruptibly();
                throw new OutOfMemoryError("of the test");
            }
        };
        for (int i = 1; i <= 2; i++) {
            int starting = i;
            Thread caller = new Thread(() -> pool.execute(() -> ran.add("refused")), "failing");
            caller.setUncaughtExceptionHandler((failed, failure) -> uncaught.add(failure));
            caller.start();
            await().until(() -> failing.getQueueLength() == starting);
        }
        Thread third = new Thread(() -> pool.execute(() -> ran.add("a")));
        third.start();
        await().until(() -> !third.isAlive() || third.getState() == Thread.State.BLOCKED);

        failing.release(2);

        await().until(() -> uncaught.size() == 2);
        await().untilAsserted(() -> assertThat(ran).containsExactly("a"));
    }

    @Test
    void failuresOfTheThreadFactoryDoNotUseUpThePool() {
        beforeNewThread = () -> {
            throw new IllegalStateException("of the test");
        };
        for (int i = 0; i < 2; i++) {
            assertThatExceptionOfType(IllegalStateException.class)
                    .isThrownBy(() -> pool.execute(() -> ran.add("refused")));
        }
        beforeNewThread = () -> {};

        pool.execute(() -> ran.add("a"));

        await().untilAsserted(() -> assertThat(ran).containsExactly("a"));
    }

    /** No later task could make up for a lost wake-up. */
    @Test
    void noTaskIsLostWhileAThreadBecomesIdle() throws InterruptedException {
        Semaphore done = new Semaphore(0);
        for (int i = 0; i < 3_000; i++) {
            pool.execute(done::release);
            assertThat(done.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        }
    }
}
