package io.barrel.p2p.internal.protocol.replica;

import io.barrel.p2p.wire.NodeId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The members that may have missed removals, because they were marked dead or have left within the last hour. One that
 * returns later sets aside what the others lack. Times are in milliseconds since 1970. On the loop.
 */
public final class AbsentMembers {

    /** Within this time a member either gets a removal or is marked dead: four default periods of anti-entropy. */
    static final long SPREAD_MILLIS = 120_000;

    private static final long LEFT_MILLIS = 3_600_000;
    private static final int MAX = 1_024;

    private final Map<NodeId, Absence> absences = new LinkedHashMap<>();
    private long silentDeaths;

    /**
     * A member may lack the removals after {@code since}, until the time {@code until}.
     *
     * @param listed whether the roster still has it
     * @param left whether it has left in order, and so may be gone for good
     */
    record Absence(NodeId member, long since, long until, boolean listed, boolean left) {}

    /**
     * A member has left or was marked dead at that time. It is not recorded if too many members are absent already:
     * their earlier absences cover it.
     */
    public void onGone(NodeId member, long at, boolean left) {
        Absence before = absences.remove(member);
        long since = before != null && at < before.until() ? before.since() : at - SPREAD_MILLIS;
        if (absences.size() == MAX) {
            absences.values().removeIf(absence -> !absence.listed() || absence.until() <= at);
        }
        if (absences.size() < MAX) {
            absences.put(member, new Absence(member, since, left ? at + LEFT_MILLIS : Long.MAX_VALUE, true, left));
        }
    }

    /** A member is present. If it was gone, it has the time of the longest sync session to catch up. */
    public void onBack(NodeId member, long now) {
        update(member, now + AntiEntropy.MAX_SESSION_MILLIS, true);
    }

    /**
     * The roster has dropped a member that may still run beyond a network partition. Its absence ends at {@code until}.
     */
    public void onUnlisted(NodeId member, long until) {
        update(member, until, false);
    }

    private void update(NodeId member, long until, boolean listed) {
        absences.computeIfPresent(
                member,
                (name, was) -> new Absence(name, was.since(), Math.min(was.until(), until), listed, was.left()));
    }

    /** The longest absence. A member that the roster has dropped is given up once the horizon has passed it. */
    Optional<Absence> longest(long horizon, long now, boolean withLeft) {
        absences.values().removeIf(absence -> absence.until() <= now);
        return absences.values().stream()
                .filter(absence -> withLeft || !absence.left())
                .filter(absence -> absence.listed() || absence.since() >= horizon)
                .min(Comparator.comparingLong(Absence::since));
    }

    /** A member was marked dead only because it is silent, so it may still be running. */
    public void onSilentDeath() {
        silentDeaths++;
    }

    long silentDeaths() {
        return silentDeaths;
    }
}
