package io.barrel.p2p.spring.boot.leader;

import io.barrel.p2p.error.InvalidConfigurationException;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.spring.boot.internal.lifecycle.Drainable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

/**
 * The elections in which this node is a candidate for {@link LeaderOnly} methods, and the running calls of these
 * methods. Any thread may call it, and a {@code -leaders} thread interrupts calls. The candidacies and the calls are in
 * concurrent collections, and the monitor of a call keeps an interrupt from arriving after its end.
 */
final class LeaderOnlyExecutor implements Drainable {

    private final Supplier<LeaderElection> leaders;
    private final Supplier<Stream<Candidacy>> given;

    /**
     * The candidacies by election, one for each call of {@link #enter}. The lists are never empty, and are replaced as
     * a whole.
     */
    private final Map<String, List<Candidacy>> candidacies = new ConcurrentHashMap<>();

    /** Those of the candidacies that exist only for the methods. The others are beans of the application. */
    private final Set<Candidacy> own = ConcurrentHashMap.newKeySet();

    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final ElectionWait wait;
    private volatile @Nullable CompletableFuture<Void> finished;

    /**
     * Creates an executor that has joined no election yet.
     *
     * @param given the candidacies of the application, whose options apply to their elections
     */
    LeaderOnlyExecutor(Supplier<LeaderElection> leaders, Supplier<Stream<Candidacy>> given, ElectionWait wait) {
        this.wait = wait;
        this.leaders = leaders;
        this.given = given;
    }

    /**
     * Campaigns in an election until the result is closed.
     *
     * @throws IllegalArgumentException if the node already campaigns with other options, or cannot give the guarantee
     */
    Subscription enter(String election, Guarantee guarantee) {
        finished = null;
        wait.start();
        Candidacy supplied = given.get()
                .filter(candidacy -> candidacy.election().equals(election))
                .findFirst()
                .orElse(null);
        if (supplied != null && guarantee != Guarantee.BEST_EFFORT && guarantee != supplied.guarantee()) {
            throw new InvalidConfigurationException(
                    "guarantee", guarantee, "needs the same guarantee in the options of the election's Candidacy bean");
        }
        Candidacy candidacy = supplied == null
                ? leaders.get()
                        .campaign(
                                election,
                                CandidacyOptions.builder().guarantee(guarantee).build())
                : supplied;
        if (supplied == null) {
            own.add(candidacy);
        }
        Subscription listening = candidacy.listen(leadership -> interruptFormer());
        change(election, entered -> entered.add(candidacy));
        return () -> {
            change(election, entered -> entered.remove(candidacy));
            listening.close();
            closeIfOwn(candidacy);
        };
    }

    private void closeIfOwn(Candidacy candidacy) {
        if (own.remove(candidacy)) {
            candidacy.close();
        }
    }

    /**
     * Calls a method if this node leads, after waiting for the election if nobody does. Returns its result, or an empty
     * one if the method did not run.
     */
    @Nullable
    Object call(LeaderOnlyMethod method, MethodInvocation invocation) throws Throwable {
        Leadership leadership = LeaderOnlyCall.skipsRetry(invocation) ? null : leadership(method);
        if (leadership == null) {
            return method.skippedResult();
        }
        Call call = new Call(method.election(), leadership, method.interrupt());
        calls.add(call);
        try {
            boolean begins = finished == null || CurrentLeadership.isOf(method.election());
            return begins && leadership.isHeld()
                    ? new LeaderOnlyCall(method, leadership).proceed(invocation)
                    : method.skippedResult();
        } finally {
            if (call.end()) {
                calls.forEach(Call::restoreInterrupt);
            }
            calls.remove(call);
            completeIfIdle();
        }
    }

    private @Nullable Leadership leadership(LeaderOnlyMethod method) {
        boolean stopping = finished != null;
        Candidacy candidacy = candidacy(method.election());
        if (candidacy == null) {
            if (!stopping) {
                wait.notStarted(method);
            }
            return null;
        }
        Leadership leadership = candidacy.leadership().orElse(null);
        if (leadership != null || stopping) {
            wait.onLeaderElected(method);
            return leadership;
        }
        return wait.await(method, candidacy) ? candidacy.leadership().orElse(null) : null;
    }

    private @Nullable Candidacy candidacy(String election) {
        List<Candidacy> entered = candidacies.get(election);
        return entered == null ? null : entered.get(0);
    }

    private void change(String election, Consumer<List<Candidacy>> change) {
        candidacies.compute(election, (name, before) -> {
            List<Candidacy> after = before == null ? new ArrayList<>() : new ArrayList<>(before);
            change.accept(after);
            return after.isEmpty() ? null : after;
        });
    }

    private void interruptFormer() {
        calls.forEach(Call::interruptIfLost);
    }

    @Override
    public CompletionStage<Void> finish() {
        CompletableFuture<Void> all = new CompletableFuture<>();
        finished = all;
        wait.stop();
        completeIfIdle();
        return all;
    }

    /** No call begins here any more, so an election without calls is left at once, however long the stop takes. */
    private void completeIfIdle() {
        CompletableFuture<Void> all = finished;
        if (all == null) {
            return;
        }
        for (Candidacy candidacy : own) {
            if (calls.stream().noneMatch(call -> call.election.equals(candidacy.election()))) {
                closeIfOwn(candidacy);
            }
        }
        if (calls.isEmpty()) {
            all.complete(null);
        }
    }

    /** A running call. */
    private static final class Call {

        private final String election;
        private final Leadership leadership;
        private final boolean interrupt;
        private @Nullable Thread thread = Thread.currentThread();
        private boolean interrupted;

        Call(String election, Leadership leadership, boolean interrupt) {
            this.election = election;
            this.leadership = leadership;
            this.interrupt = interrupt;
        }

        synchronized void interruptIfLost() {
            if (interrupt && thread != null && !interrupted && !leadership.isHeld()) {
                interrupted = true;
                thread.interrupt();
            }
        }

        /** Clears the interrupt flag, because the thread continues with other work. Returns whether it has done so. */
        synchronized boolean end() {
            thread = null;
            return interrupted && Thread.interrupted();
        }

        /** A nested call has cleared the flag of the calling thread, which may have been set for this call too. */
        synchronized void restoreInterrupt() {
            if (interrupted && Thread.currentThread().equals(thread)) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
