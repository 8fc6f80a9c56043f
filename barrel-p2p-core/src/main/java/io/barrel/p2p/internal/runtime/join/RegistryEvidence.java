package io.barrel.p2p.internal.runtime.join;

import io.barrel.p2p.internal.io.discovery.NodeRegistry;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Cause;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Finding;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Row;
import io.barrel.p2p.wire.AuthFailure;
import io.barrel.p2p.wire.Peer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the rows of a registry and the failed handshakes prove about one node that is no member (docs/protocol.md,
 * Registrations). Times are monotonic milliseconds. No I/O.
 */
final class RegistryEvidence {

    /** The first renewal may be from before a kill or a pause, and the second from a node that is about to link. */
    private static final int RENEWALS_OF_A_SPLIT = 3;

    /** A node that starts or resumes is a member this long after its first renewal. */
    private static final long JOIN_MILLIS = 7_000;

    /** A node that has reason to renew its row promptly has done so within this time. */
    private static final long PROMPT_MILLIS = 20_000;

    /** A node that is refused tries again within this time. */
    private static final long RETRY_MILLIS = 120_000;

    /** A starting node dials its contacts again within this time. */
    private static final long REDIAL_MILLIS = 12_000;

    private Peer peer;
    private @Nullable Row row;

    /** How often the row was renewed without a break, and when that was first and last seen. */
    private int renewals;

    private long renewingSince;
    private long renewedAt;

    /** Whether the node has ever been seen to write to this database. */
    private boolean usesDatabase;

    private @Nullable AuthFailure refusal;
    private long refusedSince;
    private long refusedAt;

    /** Whether a dial has lately failed only because one of the two nodes could not use its table. */
    private boolean unverified;

    private long unverifiedSince;
    private long unverifiedAt = Long.MIN_VALUE / 2;

    /** Whether a dial has begun to learn if the node runs, and whether any has ended. */
    private boolean probing;

    private boolean probed;

    /** Whether the row was not renewed although the node had reason to. */
    private boolean frozen;

    /** Whether this node has to leave the database to the other one. */
    private boolean precedes;

    RegistryEvidence(Peer peer, @Nullable Row row) {
        this.peer = peer;
        this.row = row;
    }

    Peer peer() {
        return peer;
    }

    /** The registry was read; the row is null if there is none. */
    void onRead(@Nullable Row next, long now) {
        Row last = row;
        row = next;
        if (next == null || last == null || next.startedAt() != last.startedAt()) {
            renewals = 0;
            refusedSince = now;
            if (next != null) {
                peer = new Peer(next.node(), next.address());
            }
        } else if (next.renewedAt() > last.renewedAt()) {
            renewingSince = renewals > 0 ? renewingSince : now;
            renewedAt = now;
            renewals++;
            usesDatabase = true;
            refusal = refusal == AuthFailure.DATABASE_MISMATCH ? null : refusal;
        } else if (isOverdue(next)) {
            renewals = 0;
        }
        if (now - refusedAt > (isCopy() ? NodeRegistry.EXPIRY.toMillis() : RETRY_MILLIS)) {
            refusal = null;
        }

        precedes &= now - refusedAt < NodeRegistry.EXPIRY.toMillis();
        frozen = refusal != null
                && !usesDatabase
                && next != null
                && isOverdue(next)
                && now - refusedSince >= PROMPT_MILLIS;
    }

    private static boolean isOverdue(Row row) {
        return row.ageMillis() >= (row.isPrompt() ? PROMPT_MILLIS : NodeRegistry.FRESH.toMillis());
    }

    /** While the database is down, nobody can renew a row. */
    void onReadFailed(long now) {
        refusedSince = now;
        frozen = false;
    }

    /** One of the two nodes has refused the other. A node that does so, and leaves its row as is, has another table. */
    void onRefusal(AuthFailure reason, long now) {
        unverified = false;
        refusedSince = refusal == null ? now : refusedSince;
        refusedAt = now;
        refusal = frozen || isCopy() ? AuthFailure.DATABASE_MISMATCH : reason;
    }

    /** A dial has failed only because one of the two nodes could not use its table. */
    void onUnverified(long now) {
        unverifiedSince = unverified ? unverifiedSince : now;
        unverifiedAt = now;
        unverified = !isCopy();
    }

    /** Time has passed, whether or not the registry can be read. */
    void onTick(long now) {
        unverified &= now - unverifiedAt < REDIAL_MILLIS;
    }

    /** Whether it may still run without its database, although it is silent now. */
    boolean wasUnverified(long now) {
        return now - unverifiedAt < NodeRegistry.EXPIRY.toMillis() && refusal == null;
    }

    /** Whether it has started before that time. A node without a row has run for so long that it has expired. */
    boolean isOlderThan(long startedAt) {
        return row == null || row.startedAt() < startedAt;
    }

    /** Whether its row is valid, and no dial has shown yet if it runs. */
    boolean isUnprobed() {
        return !probed && row != null && !row.isExpired();
    }

    /** Returns true once, if it is to be dialled for that. */
    boolean beginProbe() {
        boolean begins = isUnprobed() && !probing;
        probing |= begins;
        return begins;
    }

    void onProbed() {
        probed = true;
    }

    boolean isUnverified() {
        return unverified;
    }

    /** The node has registered while this one ran, so its row is no copy. */
    void onRegistered() {
        usesDatabase = true;
    }

    /** The node has another cookie, and was there first. */
    void onPrecedes() {
        precedes = true;
    }

    boolean isCopy() {
        return refusal == AuthFailure.DATABASE_MISMATCH;
    }

    /**
     * Whether this node must stay out, even while the other one restarts.
     *
     * @param foreign whether the registry is on record as that of another cookie: then it must do so for longer
     */
    boolean excludes(boolean foreign) {
        return precedes && !isCopy() && (refusal != null || (foreign && usesDatabase));
    }

    /** Whether the node may be running, and waiting for proof that this one is. */
    boolean isInDoubt() {
        return row != null && row.ageMillis() < NodeRegistry.FRESH.toMillis() && !isCopy();
    }

    /** Whether it runs, and nothing says that a dial is in vain. */
    boolean isWorthDialling() {
        return renewals > 0 && refusal == null;
    }

    boolean isEmpty(long now) {
        return row == null && refusal == null && !wasUnverified(now);
    }

    Optional<Finding> finding(boolean foreign) {
        Cause cause = null;
        if (isCopy()) {
            cause = Cause.COPIED_DATABASE;
        } else if (usesDatabase && (refusal == AuthFailure.COOKIE_MISMATCH || excludes(foreign))) {
            cause = Cause.OTHER_COOKIE;
        } else if (unverified && unverifiedAt - unverifiedSince >= JOIN_MILLIS) {
            cause = Cause.UNVERIFIED;
        } else if (renewals >= RENEWALS_OF_A_SPLIT && renewedAt - renewingSince >= JOIN_MILLIS) {
            cause = Cause.UNREACHABLE;
        }
        return Optional.ofNullable(cause).map(found -> new Finding(peer, found));
    }
}
