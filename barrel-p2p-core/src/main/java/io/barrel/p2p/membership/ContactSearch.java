package io.barrel.p2p.membership;

/**
 * Decides when to search for a contact (a seed node): at the start, with exponential backoff while there is no active
 * peer, and periodically while this node knows only its active peers. Without the latter, two of three nodes that
 * dropped the third would never search again, nor would a small group in which all are neighbours.
 *
 * <p>Unknown contacts may belong to another group of nodes. They are searched for soon after this node joined, and
 * then at growing intervals: nodes that start together may have found each other in pairs only.
 */
final class ContactSearch {

    /**
     * The max backoff of an isolated node, jitter included: after searches that take as long, or if it is configured
     * so.
     */
    static final long MAX_PAUSE_MILLIS = 30_000;

    /** The max backoff otherwise: the last of several nodes to start may be the one that the others know. */
    static final long USUAL_PAUSE_MILLIS = 5_000;

    /** The search interval of a node that knows only its active peers. */
    static final long JOINED_PAUSE_MILLIS = 60_000;

    /** The initial backoff of the search for unknown contacts; it doubles each time. */
    static final long FIRST_STRANGER_MILLIS = 1_000;

    /**
     * The max of that backoff, in heal periods. Not shorter, because looking up contacts loads other systems, too.
     */
    static final int HEAL_PERIODS_PER_STRANGER = 10;

    private final Surroundings around;
    private boolean searching;
    private boolean joined;
    private int attempts;
    private long beganAt;
    private long nextAt;
    private long strangerPause;
    private long nextStrangerAt;

    ContactSearch(Surroundings around) {
        this.around = around;
    }

    void begin(long now) {
        if (!searching) {
            searching = true;
            beganAt = now;
            around.effects().emit(new MembershipOutput.SeekContact());
        }
    }

    /** A contact was reached; it is not known yet whether it accepts this node. */
    void reached(long now) {
        searching = false;
        pause(now);
    }

    /** No contact was reached, or it refused. */
    void failed(long now) {
        searching = false;
        pause(now);
    }

    /** This node has its first active peer. */
    void joined(long now) {
        joined = true;
        attempts = 0;
        nextAt = now + around.jittered(JOINED_PAUSE_MILLIS);
        strangerPause = FIRST_STRANGER_MILLIS;
        nextStrangerAt = now + around.jittered(strangerPause);
    }

    /** The last active peer is lost. Contacts are asked a moment later if there are known candidates to try first. */
    void isolated(long now, boolean hasCandidates) {
        joined = false;
        attempts = 0;
        nextAt = hasCandidates ? now + around.jittered(baseMillis()) : now;
    }

    /** Starts a search if one is due. */
    void check(long now, boolean knowsOnlyActivePeers) {
        if (joined && now >= nextStrangerAt) {
            long longest =
                    HEAL_PERIODS_PER_STRANGER * around.config().healPeriod().toMillis();
            strangerPause = Math.min(2 * strangerPause, longest);
            nextStrangerAt = now + around.jittered(strangerPause);
            around.effects().emit(new MembershipOutput.SeekStranger());
        }
        if (searching || now < nextAt) {
            return;
        }
        if (!joined || knowsOnlyActivePeers) {
            begin(now);
        } else {
            pause(now);
        }
    }

    /** When {@link #check} may have something to do; {@link Long#MAX_VALUE} while a search is in progress. */
    long nextCheck() {
        long next = searching ? Long.MAX_VALUE : nextAt;
        return joined ? Math.min(next, nextStrangerAt) : next;
    }

    private void pause(long now) {
        if (joined) {
            nextAt = now + around.jittered(JOINED_PAUSE_MILLIS);
            return;
        }
        long usual = Math.min(USUAL_PAUSE_MILLIS, baseMillis() << Math.min(attempts, 20));
        long least = Math.max(baseMillis(), now - beganAt);
        nextAt = now + around.jittered(Math.min(MAX_PAUSE_MILLIS * 4 / 5, Math.max(usual, least)));
        attempts++;
    }

    private long baseMillis() {
        return Math.min(MAX_PAUSE_MILLIS, around.config().baseBackoff().toMillis());
    }
}
