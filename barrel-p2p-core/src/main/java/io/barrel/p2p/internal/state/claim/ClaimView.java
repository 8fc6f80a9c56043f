package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.base.clock.LocalHealth;
import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.scope.Scope;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The groups as seen by other threads. The loop writes it; reading a group is one lookup in a concurrent map. */
public final class ClaimView {

    private final Map<String, GroupView> groups = new ConcurrentHashMap<>();
    private final PauseDetector.Watch pauses;
    private final LocalHealth health;
    private final GroupScopes scopes;
    private final Predicate<String> isBlocked;

    /** Since when this node may claim; {@link Long#MAX_VALUE} before the {@link StartupGate} first opens. */
    private volatile long openSince = Long.MAX_VALUE;

    ClaimView(GroupScopes scopes, PauseDetector pauses, Predicate<String> isBlocked) {
        this.isBlocked = isBlocked;
        this.pauses = pauses.watch(PauseDetector.FAILOVER_MILLIS);
        this.health = pauses.health();
        this.scopes = scopes;
    }

    /** The scope of this node. Groups are shown as far as it shares their names. */
    public Scope scope() {
        return scopes.local();
    }

    /** Whether it may yet turn out that this node leaves a group to an application that had its name first. */
    public boolean mayYetYield(String name) {
        return scopes.mayYield(name) && !group(name).sharing().rivalry().decided();
    }

    /** The group of that name; one without participants if this node does not know it. */
    public GroupView group(String name) {
        return groups.getOrDefault(name, GroupView.NONE);
    }

    /** Whether this node must not do the work of a group, because another side of a network partition may. */
    public boolean isBlocked(String group) {
        return isBlocked.test(group);
    }

    /** The names of the groups that have participants. */
    public Set<String> groups() {
        return new TreeSet<>(groups.keySet());
    }

    /**
     * Whether this node can rely on its seats in spite of its pauses, at that monotonic time and that time of day.
     *
     * @param leased whether a lease decides who holds the seat, so that only a single long pause counts
     */
    public boolean isCurrent(boolean leased, long now, long wallMillis) {
        return pauses.isFresh(now, wallMillis) && (leased || !checkOverdue(now));
    }

    /** The caller may have woken from a pause before the loop. */
    private boolean checkOverdue(long now) {
        health.checkDeadline(now);
        return health.mayBeReplaced();
    }

    /** The seats that a single long pause has cost are released. */
    void onPauseHandled() {
        pauses.poll();
    }

    /**
     * For how many milliseconds the seat of a group that has been free longest is free; 0 if none is. The time in which
     * a starting or resumed node waits for its cluster does not count.
     */
    public long vacancyMillis(GroupView group, long now) {
        long since = Math.max(group.vacantSince(), openSince);
        return since < now && !checkOverdue(now) ? now - since : 0;
    }

    void onGateOpened(long now) {
        openSince = now;
    }

    void put(String name, GroupView group) {
        if (group.participants().isEmpty()) {
            groups.remove(name);
        } else {
            groups.put(name, group);
        }
    }
}
