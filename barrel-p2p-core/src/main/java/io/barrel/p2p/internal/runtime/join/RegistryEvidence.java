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
 * What the rows of a registry and the failed handshakes prove about one peer that is no member
 * (docs/contributing/protocol.md, Registrations). Times are monotonic milliseconds. No I/O.
 */
final class RegistryEvidence {

    /**
     * How many renewals of the peer's row prove a network partition. The first may be from before a kill or a pause,
     * and the second from a peer that is about to link.
     */
    private static final int RENEWALS_OF_A_SPLIT = 3;

    /** A peer that starts or resumes becomes a member within this time after its first renewal. */
    private static final long JOIN_MILLIS = 7_000;

    /** A peer that has reason to renew its row promptly, as after a refused handshake, does so within this time. */
    private static final long PROMPT_MILLIS = 20_000;

    /** A peer that is refused tries again within this time. */
    private static final long RETRY_MILLIS = 120_000;

    /** A starting node dials its contacts again within this time. */
    private static final long REDIAL_MILLIS = 12_000;

    private Peer peer;
    private @Nullable Row row;

    /** How often the peer's row was renewed without a break, and when that was first and last seen. */
    private int renewals;

    private long renewingSince;
    private long renewedAt;

    /** Whether the peer has ever been seen to write to this database. */
    private boolean usesDatabase;

    private @Nullable AuthFailure refusal;
    private long refusedSince;
    private long refusedAt;

    /** Whether a dial has lately failed only because one of the two nodes could not use its table. */
    private boolean unverified;

    private long unverifiedSince;
    private long unverifiedAt = Long.MIN_VALUE / 2;

    /** Whether a dial has begun in order to learn if the peer runs, and whether any dial to the peer has ended. */
    private boolean probing;

    private boolean probed;

    /** Whether the peer has left its row unchanged although it had reason to renew it: it uses another table. */
    private boolean frozen;

    /** Whether the peer was there first with another cookie, so that this node must leave the database to it. */
    private boolean precedes;

    RegistryEvidence(Peer peer, @Nullable Row row) {
        this.peer = peer;
        this.row = row;
    }

    Peer peer() {
        return peer;
    }

    /** Takes the peer's row from a read of the registry; null if the registry has none. */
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
        } else if (next.ageMillis() >= PROMPT_MILLIS) {
            renewals = 0;
        }
        if (now - refusedAt > (isCopy() ? NodeRegistry.EXPIRY.toMillis() : RETRY_MILLIS)) {
            refusal = null;
        }

        precedes &= refusal != null;
        frozen = refusal != null
                && !usesDatabase
                && next != null
                && next.ageMillis() >= PROMPT_MILLIS
                && now - refusedSince >= PROMPT_MILLIS;
    }

    /**
     * Notes a failed read of the registry. While the database is down, the peer cannot renew its row either, so an
     * unchanged row proves nothing.
     */
    void onReadFailed(long now) {
        refusedSince = now;
        frozen = false;
    }

    /**
     * Notes that this node and the peer have failed a handshake by a refusal. A peer that keeps refusing and does not
     * renew its row uses another table.
     */
    void onRefusal(AuthFailure reason, long now) {
        unverified = false;
        refusedSince = refusal == null ? now : refusedSince;
        refusedAt = now;
        refusal = frozen || isCopy() ? AuthFailure.DATABASE_MISMATCH : reason;
    }

    /** Notes that a dial has failed only because this node or the peer could not use its table. */
    void onUnverified(long now) {
        unverifiedSince = unverified ? unverifiedSince : now;
        unverifiedAt = now;
        unverified = !isCopy();
    }

    /** Lets the result of the last dial expire. Called regularly, whether or not the registry can be read. */
    void onTick(long now) {
        unverified &= now - unverifiedAt < REDIAL_MILLIS;
    }

    /** Whether the peer may still be running without its database, although it does not answer at present. */
    boolean wasUnverified(long now) {
        return now - unverifiedAt < NodeRegistry.EXPIRY.toMillis() && refusal == null;
    }

    /** Whether the peer has started before that time. A peer without a row has run so long that its row expired. */
    boolean isOlderThan(long startedAt) {
        return row == null || row.startedAt() < startedAt;
    }

    /** Whether the peer's row is valid, and no dial has shown yet if the peer runs. */
    boolean isUnprobed() {
        return !probed && row != null && !row.isExpired();
    }

    /** Whether the caller is to dial the peer, to learn if it runs. Returns true at most once. */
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

    /** Notes that the peer has registered while this node ran, so its row is not from a copied database. */
    void onRegistered() {
        usesDatabase = true;
    }

    /** Notes that the peer has another cookie, and used the database before this node. */
    void onPrecedes() {
        precedes = true;
    }

    boolean isCopy() {
        return refusal == AuthFailure.DATABASE_MISMATCH;
    }

    /** Whether this node must stay out of the tables because they are the peer's, even while the peer restarts. */
    boolean excludes() {
        return precedes && !isCopy();
    }

    /** Whether the peer may be running, and may be watching this node's row for proof that this node runs too. */
    boolean mayBeRunning() {
        return row != null && row.ageMillis() < NodeRegistry.FRESH.toMillis() && !isCopy();
    }

    /** Whether the peer is known to run, and no refusal shows that a dial would be in vain. */
    boolean isWorthDialling() {
        return renewals > 0 && refusal == null;
    }

    /** Whether the peer runs with these tables, and a dial has failed. This holds sooner than the {@link #finding}. */
    boolean isUnreachable() {
        return unverified || (renewals > 0 && probed && refusal != AuthFailure.COOKIE_MISMATCH && !isCopy());
    }

    boolean isEmpty(long now) {
        return row == null && refusal == null && !wasUnverified(now);
    }

    Optional<Finding> finding() {
        Cause cause = null;
        if (isCopy()) {
            cause = Cause.COPIED_DATABASE;
        } else if (usesDatabase && refusal == AuthFailure.COOKIE_MISMATCH) {
            cause = Cause.OTHER_COOKIE;
        } else if (unverified && unverifiedAt - unverifiedSince >= JOIN_MILLIS) {
            cause = Cause.UNVERIFIED;
        } else if (renewals >= RENEWALS_OF_A_SPLIT && renewedAt - renewingSince >= JOIN_MILLIS) {
            cause = Cause.UNREACHABLE;
        }
        return Optional.ofNullable(cause).map(found -> new Finding(peer, found));
    }
}
