package io.barrel.p2p.internal.protocol.hyparview;

import io.barrel.p2p.internal.base.clock.Backoff;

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
    static final long MAX_BACKOFF_MILLIS = 30_000;

    /** The max backoff otherwise: the last of several nodes to start may be the one that the others know. */
    static final long DEFAULT_MAX_BACKOFF_MILLIS = 5_000;

    /** The search interval of a node that knows only its active peers. */
    static final long JOINED_INTERVAL_MILLIS = 60_000;

    /** The initial backoff of the search for unknown contacts; it doubles each time. */
    static final long UNKNOWN_CONTACT_BACKOFF_MILLIS = 1_000;

    /**
     * The cap of the backoff for unknown contacts, in heal periods. Not shorter, because looking up contacts loads
     * other systems, too.
     */
    static final int MAX_BACKOFF_HEAL_PERIODS = 10;

    private final MembershipContext context;
    private boolean searching;
    private boolean joined;
    private int attempts;
    private long startedAt;
    private long nextAt;
    private long unknownContactBackoff;
    private long nextUnknownContactAt;

    ContactSearch(MembershipContext context) {
        this.context = context;
    }

    void begin(long now) {
        if (!searching) {
            searching = true;
            startedAt = now;
            context.effects().emit(new MembershipOutput.JoinThroughSeed());
        }
    }

    /** The search has reached a contact or none, or the contact has refused. It backs off until {@link #onJoined}. */
    void onEnded(long now) {
        searching = false;
        backOff(now);
    }

    /** This node has its first active peer. */
    void onJoined(long now) {
        joined = true;
        attempts = 0;
        nextAt = now + context.jittered(JOINED_INTERVAL_MILLIS);
        unknownContactBackoff = UNKNOWN_CONTACT_BACKOFF_MILLIS;
        nextUnknownContactAt = now + context.jittered(unknownContactBackoff);
    }

    /** The last active peer is lost. Contacts are asked a moment later if there are known candidates to try first. */
    void onIsolated(long now, boolean hasCandidates) {
        joined = false;
        attempts = 0;
        nextAt = hasCandidates ? now + context.jittered(baseMillis()) : now;
    }

    /** Starts a search if one is due. */
    void check(long now, boolean knowsOnlyActivePeers) {
        if (joined && now >= nextUnknownContactAt) {
            long longest =
                    MAX_BACKOFF_HEAL_PERIODS * context.config().healPeriod().toMillis();
            unknownContactBackoff = new Backoff(UNKNOWN_CONTACT_BACKOFF_MILLIS, longest).after(unknownContactBackoff);
            nextUnknownContactAt = now + context.jittered(unknownContactBackoff);
            context.effects().emit(new MembershipOutput.JoinThroughUnknownSeed());
        }
        if (searching || now < nextAt) {
            return;
        }
        if (!joined || knowsOnlyActivePeers) {
            begin(now);
        } else {
            backOff(now);
        }
    }

    /** When {@link #check} may have something to do; {@link Long#MAX_VALUE} while a search is in progress. */
    long nextCheck() {
        long next = searching ? Long.MAX_VALUE : nextAt;
        return joined ? Math.min(next, nextUnknownContactAt) : next;
    }

    private void backOff(long now) {
        if (joined) {
            nextAt = now + context.jittered(JOINED_INTERVAL_MILLIS);
            return;
        }
        long exponential = new Backoff(baseMillis(), DEFAULT_MAX_BACKOFF_MILLIS).delay(attempts);
        long min = Math.max(baseMillis(), now - startedAt);
        nextAt = now + context.jittered(Math.min(MAX_BACKOFF_MILLIS * 4 / 5, Math.max(exponential, min)));
        attempts++;
    }

    private long baseMillis() {
        return Math.min(MAX_BACKOFF_MILLIS, context.config().baseBackoff().toMillis());
    }
}
