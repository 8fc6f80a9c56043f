package io.barrel.p2p.internal.state.claim;

import io.barrel.p2p.internal.base.clock.PauseDetector;
import io.barrel.p2p.scope.Scope;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** The groups as seen by other threads. The loop writes it; reading a group is one lookup in a map. */
public final class ClaimView {

    private final Map<String, GroupView> groups = new ConcurrentHashMap<>();
    private final PauseDetector.Watch pauses;
    private final Scope scope;

    /** Since when the {@link StartupGate} is open; {@link Long#MAX_VALUE} before it first opens. */
    private volatile long openSince = Long.MAX_VALUE;

    ClaimView(Scope scope, PauseDetector.Watch pauses) {
        this.pauses = pauses;
        this.scope = scope;
    }

    /** The scope of this node. Groups are shown as far as it shares their names. */
    public Scope scope() {
        return scope;
    }

    /** The group of that name; one without participants if this node does not know it. */
    public GroupView group(String name) {
        return groups.getOrDefault(name, GroupView.NONE);
    }

    /** The names of the groups that have participants. */
    public Set<String> groups() {
        return new TreeSet<>(groups.keySet());
    }

    /** Detects whether this node has paused recently. */
    public PauseDetector.Watch pauseDetector() {
        return pauses;
    }

    /**
     * For how many milliseconds the seat of a group that has been free longest is free; 0 if none is. The time in which
     * a starting node waits for its cluster does not count.
     */
    public long vacancyMillis(GroupView group, long now) {
        long since = Math.max(group.vacantSince(), openSince);
        return since < now ? now - since : 0;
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
