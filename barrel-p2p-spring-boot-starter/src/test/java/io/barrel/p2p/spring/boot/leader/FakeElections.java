package io.barrel.p2p.spring.boot.leader;

import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Election;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leader;
import io.barrel.p2p.leader.LeaderElection;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.leader.LeadershipListener;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Elections that a test decides. */
final class FakeElections implements LeaderElection {

    final Map<String, Taken> candidacies = new ConcurrentHashMap<>();

    /** Has this node lead an election in which it takes part. */
    Leadership lead(String election) {
        Leadership leadership = mock();
        given(leadership.isHeld()).willReturn(true);
        given(leadership.election()).willReturn(election);
        taken(election).change(leadership);
        return leadership;
    }

    void lose(String election) {
        Leadership lost = taken(election).leadership().orElseThrow();
        given(lost.isHeld()).willReturn(false);
        taken(election).change(null);
    }

    private Taken taken(String election) {
        Taken taken = candidacies.get(election);
        if (taken == null) {
            throw new AssertionError("this node does not take part in " + election);
        }
        return taken;
    }

    @Override
    public Candidacy campaign(String election, CandidacyOptions options) {
        Taken taken = candidacies.computeIfAbsent(election, name -> new Taken(name, options));
        if (!taken.options.equals(options)) {
            throw new IllegalArgumentException("this node already takes part with other options");
        }
        return taken;
    }

    @Override
    public Optional<Leader> leader(String election) {
        return Optional.empty();
    }

    @Override
    public boolean isLeader(String election) {
        return taken(election).leadership().isPresent();
    }

    @Override
    public List<Election> elections() {
        return List.of();
    }

    @Override
    public CompletionStage<Void> resign(String election, Duration abstain) {
        return taken(election).resign(abstain);
    }

    final class Taken implements Candidacy {

        private final String election;
        private final CandidacyOptions options;
        private final List<LeadershipListener> listeners = new CopyOnWriteArrayList<>();
        private volatile @Nullable Leadership leadership;

        Taken(String election, CandidacyOptions options) {
            this.election = election;
            this.options = options;
        }

        void change(@Nullable Leadership now) {
            leadership = now;
            listeners.forEach(listener -> listener.changed(now));
        }

        @Override
        public String election() {
            return election;
        }

        @Override
        public Guarantee guarantee() {
            return options.guarantee();
        }

        @Override
        public CompletionStage<Void> decided(Duration maxVacancy) {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public Optional<Leadership> leadership() {
            return Optional.ofNullable(leadership);
        }

        @Override
        public Subscription listen(LeadershipListener listener) {
            listeners.add(listener);
            return () -> listeners.remove(listener);
        }

        @Override
        public CompletionStage<Void> resign(Duration abstain) {
            return CompletableFuture.completedStage(null);
        }

        @Override
        public void close() {
            candidacies.remove(election, this);
        }
    }
}
