package io.barrel.p2p.leader;

import io.barrel.p2p.claim.Callback;
import io.barrel.p2p.claim.Claims;
import io.barrel.p2p.claim.Fence;
import io.barrel.p2p.claim.LossReason;
import io.barrel.p2p.claim.SeatListener;
import io.barrel.p2p.event.Subscription;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How this node takes part in one election: all its candidacies there share a leadership. Any thread. */
final class Campaign implements SeatListener {

    private static final Logger log = LoggerFactory.getLogger(Campaign.class);

    private static final Duration LONGEST = Duration.ofDays(1);

    private final String election;
    private final String group;
    private final CandidacyOptions options;
    private final Claims claims;
    private final Consumer<Campaign> ended;
    private final Set<Candidacy> candidacies = ConcurrentHashMap.newKeySet();
    private final List<Told> listeners = new CopyOnWriteArrayList<>();

    /** Whether listeners are about to be called. */
    private final AtomicBoolean telling = new AtomicBoolean();

    private volatile @Nullable HeldLeadership leadership;

    /**
     * Creates a campaign without candidacies. {@code ended} is called after each candidacy that closes, and checks
     * whether it was the last.
     */
    Campaign(String election, String group, CandidacyOptions options, Claims claims, Consumer<Campaign> ended) {
        this.election = election;
        this.group = group;
        this.options = options;
        this.claims = claims;
        this.ended = ended;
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

    boolean hasCandidates() {
        return !candidacies.isEmpty();
    }

    /** Whether this node led a moment ago. */
    boolean leads() {
        return leadership != null;
    }

    /** As {@link Candidacy#resign}. */
    CompletionStage<Void> resign(Duration abstain) {
        if (abstain.isNegative() || abstain.compareTo(LONGEST) > 0) {
            throw new IllegalArgumentException("A node abstains for 0 to 24 h, not for " + abstain);
        }
        return claims.resign(group, abstain.toMillis());
    }

    /** Adds a candidacy. */
    Candidacy enter() {
        Candidacy candidacy = new Entered();
        candidacies.add(candidacy);
        return candidacy;
    }

    @Override
    public void granted(int seat, Fence fence) {
        leadership = new HeldLeadership(election, group, fence, claims);
        changed();
    }

    @Override
    public void lost(int seat, Fence fence, LossReason reason) {
        HeldLeadership lost = leadership;
        if (lost != null && lost.fence().equals(fence)) {
            leadership = null;
            lost.end(reason);
            changed();
        }
    }

    /** The node has started. What listeners were to be told while it did not run was dropped. */
    void started() {
        telling.set(false);
        changed();
    }

    /** Has the listeners called with the latest state, on another thread. */
    private void changed() {
        if (!listeners.isEmpty() && telling.compareAndSet(false, true)) {
            try {
                claims.execute(Callback.LEADERS, this::tell);
            } catch (RejectedExecutionException e) {
                log.atDebug().setCause(e).log("There are too many tasks, or the node does not run");
                telling.set(false);
            }
        }
    }

    private void tell() {
        telling.set(false);
        listeners.forEach(Told::tell);
    }

    /** A listener, and the leadership of which it was last told. */
    private final class Told {

        private final LeadershipListener listener;
        private @Nullable HeldLeadership last;
        private boolean begun;
        private volatile boolean closed;

        Told(LeadershipListener listener) {
            this.listener = listener;
        }

        synchronized void tell() {
            HeldLeadership now = leadership;
            if (closed || (begun && now == last)) {
                return;
            }
            begun = true;
            last = now;
            try {
                listener.changed(now);
            } catch (RuntimeException | Error e) {
                log.atError()
                        .setCause(e)
                        .addKeyValue("election", election)
                        .log("A listener to the leadership of {} failed", election);
            }
        }

        void close() {
            closed = true;
        }
    }

    /** One candidacy of the application. */
    private final class Entered implements Candidacy {

        @Override
        public String election() {
            return election;
        }

        @Override
        public Optional<Leadership> leadership() {
            return Optional.ofNullable(leadership);
        }

        @Override
        public Subscription listen(LeadershipListener listener) {
            Told told = new Told(listener);
            listeners.add(told);
            changed();
            return () -> {
                listeners.remove(told);
                told.close();
            };
        }

        @Override
        public CompletionStage<Void> resign(Duration abstain) {
            return Campaign.this.resign(abstain);
        }

        @Override
        public void close() {
            if (candidacies.remove(this)) {
                ended.accept(Campaign.this);
            }
        }
    }
}
