package io.barrel.p2p.internal.runtime.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.io.link.ManualLoop;
import io.barrel.p2p.security.AdmissionPolicy;
import io.barrel.p2p.security.Candidate;
import io.barrel.p2p.security.PublicKey;
import io.barrel.p2p.wire.Assurance;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.NodeId;
import io.barrel.p2p.wire.PeerAddress;
import io.barrel.testsupport.LogCapture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What the policies' answers, failures and silence come to; time is moved by hand. */
class AdmissionControllerTests {

    private static final long AWAIT_TIMEOUT = 5_000;
    private static final Candidate CANDIDATE = new Candidate(
            NodeId.of("orders@b"),
            PublicKey.of(new byte[32]),
            new PeerAddress("10.0.0.7", 9100),
            Map.of("region", "eu"),
            Assurance.IDENTITY,
            true);

    private final ManualLoop loop = new ManualLoop();
    private final Problems problems = new Problems(() -> 0);

    @AutoClose("shutdownNow")
    private final ThreadPoolExecutor executor =
            new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1));

    private final List<Optional<AuthFailure>> results = new CopyOnWriteArrayList<>();
    private final CountDownLatch never = new CountDownLatch(1);

    @Test
    void withoutPoliciesEverybodyIsAdmittedAtOnceAndNoThreadIsStarted() {
        evaluate();

        assertThat(results).containsExactly(Optional.empty());
        assertThat(executor.getPoolSize()).isZero();
    }

    @Test
    void policiesAreAskedInOrderOffTheLoopUntilOneRefuses() {
        List<String> called = new CopyOnWriteArrayList<>();
        Thread caller = Thread.currentThread();
        AdmissionPolicy first = candidate -> called.add("first of " + candidate.node()) && onOther(caller);
        AdmissionPolicy second = candidate -> !called.add("second");
        AdmissionPolicy third = candidate -> called.add("third");

        evaluate(first, second, third);

        awaitResult(AuthFailure.REJECTED);
        assertThat(called).containsExactly("first of orders@b", "second");
    }

    @Test
    void peerIsAdmittedOnceAllPoliciesDo() {
        evaluate(candidate -> candidate.equals(CANDIDATE), candidate -> true);

        awaitResult(null);
        loop.advance(AWAIT_TIMEOUT);
        assertThat(results).hasSize(1);
    }

    @Test
    void policyThatThrowsRefuses() {
        try (LogCapture logged = new LogCapture("io.barrel.p2p.Problems")) {
            evaluate(candidate -> {
                throw new IllegalStateException("no database");
            });
            awaitResult(AuthFailure.REJECTED);
            results.clear();
            evaluate(candidate -> {
                throw new LinkageError("no class");
            });
            awaitResult(AuthFailure.REJECTED);

            assertThat(logged.messages(Level.ERROR))
                    .singleElement()
                    .asString()
                    .contains("authentication_failing:policy_failed: orders@b is refused: the admission policy ");
        }
    }

    @Test
    void policyThatThrowsBecauseTheNodeStopsIsNoError() {
        CountDownLatch called = new CountDownLatch(1);
        try (LogCapture logged = new LogCapture("io.barrel.p2p.Problems")) {
            evaluate(candidate -> {
                called.countDown();
                try {
                    return never.await(1, TimeUnit.HOURS);
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            });
            await().until(() -> called.getCount() == 0);

            executor.shutdownNow();

            awaitResult(AuthFailure.REJECTED);
            assertThat(logged.messages(Level.ERROR)).isEmpty();
        }
    }

    @Test
    void silentPolicyRefusesAtItsTimeoutAndIsInterrupted() {
        AtomicBoolean interrupted = new AtomicBoolean();
        CountDownLatch called = new CountDownLatch(1);
        evaluate(candidate -> {
            called.countDown();
            try {
                never.await();
            } catch (InterruptedException e) {
                interrupted.set(true);
            }
            return true;
        });
        await().until(() -> called.getCount() == 0);

        loop.advance(AWAIT_TIMEOUT - 1);
        assertThat(results).isEmpty();
        loop.advance(1);

        assertThat(results).containsExactly(Optional.of(AuthFailure.REJECTED));
        assertThat(problems.snapshot()).extracting(Problem::subject).containsExactly("policy_slow");
        await().untilTrue(interrupted);
        await().until(() -> executor.getActiveCount() == 0);
        loop.advance(1);
        assertThat(results).as("the late answer counts for nothing").hasSize(1);
    }

    @Test
    void peersBeyondTheQueueAreRefusedAtOnceAndThoseInItAtTheirTimeout() {
        AdmissionPolicy silent = candidate -> {
            try {
                never.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return true;
        };
        evaluate(silent);
        evaluate(silent);
        assertThat(results).isEmpty();

        evaluate(silent);

        assertThat(results).containsExactly(Optional.of(AuthFailure.REJECTED));
        loop.advance(AWAIT_TIMEOUT);
        assertThat(results).hasSize(3).containsOnly(Optional.of(AuthFailure.REJECTED));
    }

    private static boolean onOther(Thread caller) {
        return Thread.currentThread() != caller;
    }

    private void evaluate(AdmissionPolicy... policies) {
        new AdmissionController(List.of(policies), AWAIT_TIMEOUT, loop, executor, problems)
                .evaluate(CANDIDATE, refusal -> results.add(Optional.ofNullable(refusal)));
    }

    private void awaitResult(@Nullable AuthFailure expected) {
        await().untilAsserted(() -> {
            loop.advance(0);
            assertThat(results).containsExactly(Optional.ofNullable(expected));
        });
    }
}
