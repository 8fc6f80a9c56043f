package io.barrel.p2p.internal.client.lock;

import io.barrel.p2p.internal.client.lock.LockReply.Outcome;
import io.barrel.p2p.internal.state.claim.GroupView;
import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.CandidacyOptions;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.scope.Scope;
import io.barrel.p2p.wire.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The lock elections in which this node takes part: for the locks that it requests, and for those that its application
 * holds on any node. The latter lets it learn how long a lock is still held, so that it need not trust its wall clock
 * if it becomes the leader. On the loop, except {@link #close}.
 */
final class LockElections {

    static final int MAX_NAMES = 1_000;

    /** How long a name is kept after the last request: a task that runs every five minutes needs no new election. */
    private static final long IDLE_MILLIS = LockRecord.RETENTION_MILLIS;

    /** How long a name that this node does not ask for is kept after its lock has ended. */
    private static final long STANDBY_MILLIS = 10_000;

    /** The priority is part of the protocol: candidates of different releases must rank equally. */
    private static final CandidacyOptions OPTIONS =
            CandidacyOptions.builder().priority(1).build();

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.lock.Candidacies");

    private final LockContext context;
    private final Predicate<String> isHeld;
    private final Map<String, ElectionState> names = new LinkedHashMap<>();

    private final LockCoordinator coordinator;

    /** The names that this node has asked the coordinator to lead, and for which it does not campaign yet. */
    private final Map<String, CoordinatorRequest> opening = new LinkedHashMap<>();

    private static final class ElectionState {
        /** Null while the name is opening. */
        @Nullable
        Candidacy candidacy;

        long retainedUntil = Long.MIN_VALUE;

        /** When another node was last seen to lead. */
        long otherLedAt = Long.MIN_VALUE;
    }

    /** @param isHeld whether a node of this application may hold the lock of a name */
    LockElections(LockContext context, Predicate<String> isHeld) {
        this.context = context;
        this.isHeld = isHeld;
        this.coordinator = new LockCoordinator(context);
    }

    /**
     * Takes part because of a request, if need be in place of the name that is needed least.
     *
     * @param isInUse whether this node holds or asks for the lock of a name, which is then kept
     * @return false if all names are in use
     * @throws IllegalArgumentException if the application takes part in that election itself
     */
    boolean use(String name, Predicate<String> isInUse) {
        if (!ensureCapacity(name, isInUse)) {
            return false;
        }
        if (!has(name) && coordinator.node() != null && candidates(name).isEmpty()) {
            coordinator.enter();
            names.put(name, new ElectionState());
            CoordinatorRequest request = new CoordinatorRequest(context, name);
            opening.put(name, request);
            advance(name, request);
        } else if (!opening.containsKey(name)) {
            enter(name);
        }
        touch(name);
        return true;
    }

    private boolean ensureCapacity(String name, Predicate<String> isInUse) {
        if (has(name) || names.size() < MAX_NAMES) {
            return true;
        }
        Optional<String> spare = firstToLapse(isInUse.or(isHeld)).or(() -> firstToLapse(isInUse));
        spare.ifPresent(this::quit);
        return spare.isPresent();
    }

    /** The unneeded name whose retention ends first. Calls {@code isNeeded} only for names that could be the result. */
    private Optional<String> firstToLapse(Predicate<String> isNeeded) {
        String first = null;
        long until = Long.MAX_VALUE;
        for (Map.Entry<String, ElectionState> entry : names.entrySet()) {
            if (entry.getValue().retainedUntil < until && !isNeeded.test(entry.getKey())) {
                first = entry.getKey();
                until = entry.getValue().retainedUntil;
            }
        }
        return Optional.ofNullable(first);
    }

    /** Campaigns for the names that have a leader now, or that the coordinator does not open. */
    void advance() {
        List.copyOf(opening.entrySet()).forEach(entry -> advance(entry.getKey(), entry.getValue()));
    }

    private void advance(String name, CoordinatorRequest request) {
        if (leader(name) != null || !request.advance(coordinator.node())) {
            enterIfPossible(name);
        }
    }

    /**
     * As the coordinator, leads a name without candidates at once. {@link Outcome#REFUSED} leaves the name to an
     * ordinary election.
     *
     * @param sender the scope of the node that asks
     */
    Outcome open(String name, Scope sender, Predicate<String> isInUse) {
        if (leader(name) != null || (has(name) && !opening.containsKey(name))) {
            return Outcome.DONE;
        }
        if (!coordinator.canServe(sender) || !candidates(name).isEmpty()) {
            return Outcome.REFUSED;
        }
        if (!coordinator.isSettledHere()) {
            return Outcome.RETRY;
        }
        if (!ensureCapacity(name, isInUse) || !enterIfPossible(name)) {
            return Outcome.REFUSED;
        }
        context.elections().unopposed(LockNames.election(name));
        touch(name);
        return Outcome.DONE;
    }

    /** Keeps a name, if this node takes part, because a request has come. */
    void touch(String name) {
        ElectionState state = names.get(name);
        if (state != null) {
            state.retainedUntil = context.now() + IDLE_MILLIS;
        }
    }

    /** Joins the election if the lock is held and the limit of names allows it. */
    void standBy(String name) {
        if (!names.containsKey(name) && names.size() < MAX_NAMES && isHeld.test(name)) {
            enterIfPossible(name);
        }
    }

    private boolean enterIfPossible(String name) {
        try {
            enter(name);
            return true;
        } catch (IllegalArgumentException e) {
            log.atDebug().setCause(e).log("The application takes part in the election of lock {} itself", name);
            quit(name);
            return false;
        }
    }

    private void enter(String name) {
        ElectionState state = names.getOrDefault(name, new ElectionState());
        if (state.candidacy == null) {
            state.candidacy = context.elections().campaign(LockNames.election(name), OPTIONS, false);
        }
        names.put(name, state);
        opening.remove(name);
        coordinator.enter();
        observe(name, state);
    }

    private void observe(String name, ElectionState state) {
        NodeId leader = leader(name);
        if (leader != null && !leader.equals(context.self())) {
            state.otherLedAt = context.now();
        }
    }

    private void quit(String name) {
        ElectionState state = names.remove(name);
        opening.remove(name);
        if (state != null && state.candidacy != null) {
            state.candidacy.close();
        }
        if (names.isEmpty()) {
            coordinator.quit();
        }
    }

    /** Notes who leads, and leaves the elections that nobody needs. */
    void maintain(Predicate<String> isInUse) {
        long now = context.now();
        coordinator.maintain();
        for (Map.Entry<String, ElectionState> entry : List.copyOf(names.entrySet())) {
            String name = entry.getKey();
            ElectionState state = entry.getValue();
            observe(name, state);
            if (isHeld.test(name)) {
                state.retainedUntil = Math.max(state.retainedUntil, now + STANDBY_MILLIS);
            } else if (now >= state.retainedUntil && !isInUse.test(name)) {
                quit(name);
            }
        }
    }

    /** Lets the next review leave all elections whose locks are free. */
    void expire() {
        names.values().forEach(state -> state.retainedUntil = Long.MIN_VALUE);
    }

    /** Leaves all elections, because the node has stopped. */
    void close() {
        List.copyOf(names.keySet()).forEach(this::quit);
    }

    boolean has(String name) {
        return names.containsKey(name);
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    List<String> names() {
        return List.copyOf(names.keySet());
    }

    /** The node that decides for a name; null if nobody leads. */
    @Nullable
    NodeId leader(String name) {
        return context.leader(LockNames.election(name));
    }

    /** Whether this node leaves a lock to an application that had its name first. */
    boolean yields(String name) {
        return context.election(LockNames.election(name)).yields();
    }

    List<GroupView.Participant> candidates(String name) {
        return context.election(LockNames.election(name)).participants();
    }

    /** The leadership of this node; null if it does not lead, or has just paused. */
    @Nullable
    Leadership leadership(String name) {
        ElectionState state = names.get(name);
        return state == null || state.candidacy == null
                ? null
                : state.candidacy.leadership().filter(Leadership::isHeld).orElse(null);
    }

    /** Whether another node was seen to lead within that many milliseconds. */
    boolean wasLedByOther(String name, long withinMillis) {
        ElectionState state = names.get(name);
        return state != null && state.otherLedAt > context.now() - withinMillis;
    }
}
