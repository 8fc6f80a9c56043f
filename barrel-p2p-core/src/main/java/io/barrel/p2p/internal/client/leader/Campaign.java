package io.barrel.p2p.internal.client.leader;

import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.event.Subscription;
import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.concurrent.CallSite;
import io.barrel.p2p.internal.base.concurrent.Tasks;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.client.lease.LeaseKeeper;
import io.barrel.p2p.internal.client.lease.Leases;
import io.barrel.p2p.internal.state.claim.CallbackKind;
import io.barrel.p2p.internal.state.claim.GroupView.Participant;
import io.barrel.p2p.internal.state.claim.SeatListener;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.leader.LeadershipListener;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The participation of this node in one election: all its candidacies there share one leadership.
 *
 * <p>The loop begins and ends the volatile leadership, the threads that close a candidacy or stop the node also end it,
 * and any thread reads it. Its monitor guards {@code withdrawn}, so that no leadership begins after the close.
 * Listeners run on {@code -leaders} threads, and the monitor of each dispatcher guards its state.
 */
final class Campaign implements SeatListener {

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.leader.Campaign");

    private static final Duration MAX_DURATION = Duration.ofDays(1);

    private final String election;
    private final String group;
    private final CandidacyOptions options;
    private final Claims claims;
    private final Consumer<Campaign> onCandidacyClosed;
    private final Set<Candidacy> candidacies = ConcurrentHashMap.newKeySet();
    private final List<ListenerDispatcher> listeners = new CopyOnWriteArrayList<>();
    private final LeaderVacancy vacancy;

    /** Null unless the election is exclusive. */
    private final @Nullable ElectionLease lease;

    private volatile @Nullable HeldLeadership leadership;

    /** The current or the last leadership: unlike {@link #leadership}, it is kept after its end. */
    private volatile @Nullable HeldLeadership latest;

    private boolean withdrawn;

    /**
     * Creates a campaign without candidacies. {@code onCandidacyClosed} is called after each candidacy that closes, and
     * checks whether it was the last.
     */
    Campaign(
            String election,
            String group,
            CandidacyOptions options,
            boolean exclusive,
            Claims claims,
            Leases leases,
            Consumer<Campaign> onCandidacyClosed) {
        this.election = election;
        this.group = group;
        this.options = options;
        this.claims = claims;
        this.onCandidacyClosed = onCandidacyClosed;
        this.vacancy = new LeaderVacancy(claims, this::vacancyReason);
        this.lease = exclusive
                ? new ElectionLease(
                        election, group, claims, leases, vacancy, () -> endLeadership(LossReason.LEASE_EXPIRED))
                : null;
    }

    String election() {
        return election;
    }

    String group() {
        return group;
    }

    CandidacyOptions options() {
        return options;
    }

    boolean isExclusive() {
        return lease != null;
    }

    boolean isLedByNonMember() {
        return vacancy.isLedByNonMember();
    }

    boolean hasCandidates() {
        return !candidacies.isEmpty();
    }

    /** Whether this node led a moment ago. */
    boolean isLeader() {
        return current().isPresent();
    }

    /** The problem of the current leadership, if it has one. */
    Optional<Problem> problem() {
        return current().flatMap(HeldLeadership::problem);
    }

    private Optional<HeldLeadership> current() {
        HeldLeadership held = leadership;
        return held == null || held.isExpired() ? Optional.empty() : Optional.of(held);
    }

    /** Whether this node held the seat with that fence, and its lease has ended. The claim follows a moment later. */
    boolean isExpired(Fence seat) {
        HeldLeadership held = latest;
        return held != null && held.seat().equals(seat) && held.isExpired();
    }

    /** As {@link Candidacy#resign}. */
    CompletionStage<Void> resign(Duration abstain) {
        if (abstain.isNegative() || abstain.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException("A node abstains for 0 to 24 h, not for " + abstain);
        }
        return claims.resign(group, abstain.toMillis());
    }

    /** Adds a candidacy. */
    Candidacy addCandidacy() {
        Candidacy candidacy = new LocalCandidacy();
        candidacies.add(candidacy);
        return candidacy;
    }

    @Override
    public void onChosen(int seat, Fence fence) {
        if (lease != null) {
            lease.onChosen(fence);
        }
    }

    @Override
    public void onGranted(int seat, Fence fence) {
        LeaseKeeper held = lease == null ? null : lease.onGranted(fence);
        if (lease != null && held == null) {
            return;
        }
        synchronized (this) {
            if (withdrawn) {
                // The grant was in flight during the close, and no later notice would end this leadership.
                return;
            }
            latest = new HeldLeadership(election, group, fence, held, claims);
            leadership = latest;
        }
        vacancy.setLedHere(true);
        changed();
    }

    @Override
    public void onLost(int seat, Fence fence, LossReason reason) {
        HeldLeadership lost = leadership;
        if (lost == null || lost.seat().equals(fence)) {
            stepDown(reason);
        }
    }

    /** Ends the leadership, and then releases its lease. */
    void stepDown(LossReason reason) {
        endLeadership(reason);
        if (lease != null) {
            lease.release();
        }
    }

    private void endLeadership(LossReason reason) {
        HeldLeadership lost = leadership;
        if (lost != null) {
            vacancy.setLedHere(false);
            leadership = null;
            lost.end(reason);
            changed();
        }
    }

    @Override
    public void onHeldElsewhere(boolean held) {
        vacancy.setLedElsewhere(held);
    }

    private String vacancyReason() {
        List<Participant> present = claims.group(group).participants();
        if (claims.isRunning() && !claims.isResponsive(isExclusive())) {
            return "This node has paused, and does not know yet who leads. Check its heap and its CPU limit";
        }
        if (claims.isBlocked(group)) {
            return "This node is isolated, or another side of a network partition may hold the lease of its scope."
                    + " Check the links between the nodes, and the database if there is one";
        }
        if (present.size() < options.minimumCandidates()) {
            return "Only " + present.size() + " of the " + options.minimumCandidates() + " candidates that"
                    + " minimumCandidates requires are present. Start more nodes, or lower minimumCandidates";
        }
        if (lease != null && present.stream().anyMatch(Participant::eligible)) {
            return "No candidate has the lease yet. The lease of a crashed leader must expire first"
                    + " (lease.duration). Check that the candidates reach the database and each other";
        }
        if (present.stream().anyMatch(Participant::eligible)) {
            return "The candidates have not agreed on a leader yet. Wait longer, and check the links between the nodes";
        }
        return "No candidate may lead: each is still looking for its cluster (claim.arrival-timeout), has resigned,"
                + " is catching up after a pause, has a wrong clock"
                + (options.fit() == null ? "" : ", fails its fitness check")
                + (options.minimumCandidates() > 1 ? ", suspects too many others" : "")
                + " or is stopping. Check the contacts of this node and the logs of the candidates";
    }

    /** The node has started. Notifications of listeners were dropped while it did not run. */
    void started() {
        vacancy.started();
        listeners.forEach(ListenerDispatcher::started);
    }

    /** The node has stopped, or no longer takes part. No notice follows, so a leadership that is left ends here. */
    void end(LossReason reason) {
        stepDown(reason);
        vacancy.stopped();
    }

    /** The last candidacy is closed. */
    void withdraw() {
        synchronized (this) {
            withdrawn = true;
        }
        end(LossReason.RESIGNED);
        if (lease != null) {
            lease.withdraw();
        }
    }

    private void changed() {
        listeners.forEach(ListenerDispatcher::changed);
    }

    /** Calls one listener with the latest leadership. It takes one thread at most, and delays no other listener. */
    private final class ListenerDispatcher {

        private final LeadershipListener listener;
        private @Nullable HeldLeadership last;
        private boolean begun;
        private boolean queued;
        private boolean running;
        private volatile boolean closed;

        ListenerDispatcher(LeadershipListener listener) {
            this.listener = listener;
        }

        synchronized void started() {
            queued = false;
            changed();
        }

        /** Schedules a call of the listener with the latest state, on another thread. */
        synchronized void changed() {
            if (queued || running) {
                return;
            }
            queued = true;
            if (!Tasks.executeOrDrop(task -> claims.execute(CallbackKind.LEADERS, task), this::run)) {
                queued = false;
            }
        }

        private void run() {
            synchronized (this) {
                queued = false;
                if (running) {
                    return;
                }
                running = true;
            }
            while (true) {
                HeldLeadership now;
                synchronized (this) {
                    now = leadership;
                    if (closed || (begun && now == last)) {
                        running = false;
                        return;
                    }
                    begun = true;
                    last = now;
                }
                call(now);
            }
        }

        private void call(@Nullable HeldLeadership now) {
            CallSite site =
                    CallSite.of("leader", election, "a listener to the leadership of %s", () -> leadership != now);
            ApplicationCode.run(site, () -> listener.changed(now), failure -> {
                if (now != null) {
                    now.onListenerFailed(failure);
                }
                log.atError()
                        .setCause(failure)
                        .addKeyValue("election", election)
                        .log("A listener to the leadership of {} failed", election);
            });
        }

        void close() {
            closed = true;
        }
    }

    /** One candidacy of the application. */
    private final class LocalCandidacy implements Candidacy {

        @Override
        public String election() {
            return election;
        }

        @Override
        public Optional<Leadership> leadership() {
            return current().map(Leadership.class::cast);
        }

        @Override
        public Guarantee guarantee() {
            return isExclusive() ? Guarantee.EXCLUSIVE : options.guarantee();
        }

        @Override
        public Subscription listen(LeadershipListener listener) {
            ListenerDispatcher dispatcher = new ListenerDispatcher(listener);
            listeners.add(dispatcher);
            dispatcher.changed();
            return () -> {
                listeners.remove(dispatcher);
                dispatcher.close();
            };
        }

        @Override
        public CompletionStage<Void> decided(Duration maxVacancy) {
            if (maxVacancy.isNegative() || maxVacancy.compareTo(MAX_DURATION) > 0) {
                throw new IllegalArgumentException("maxVacancy must be from 0 to 24 h, found " + maxVacancy);
            }
            return vacancy.await(maxVacancy.toMillis());
        }

        @Override
        public CompletionStage<Void> resign(Duration abstain) {
            return Campaign.this.resign(abstain);
        }

        @Override
        public void close() {
            if (candidacies.remove(this)) {
                onCandidacyClosed.accept(Campaign.this);
            }
        }
    }
}
