package io.barrel.p2p.internal.protocol.swim;

import io.barrel.p2p.roster.Suspicion;
import io.barrel.p2p.wire.NodeId;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An undecided suspicion of one incarnation and refutation of a member. */
final class OpenSuspicion {

    private final MemberEntry suspect;
    private final @Nullable MemberEntry before;
    private final long since;
    private final Set<NodeId> accusers = new LinkedHashSet<>();
    /** The accusers that found the suspect's port closed. */
    private final Set<NodeId> witnesses = new HashSet<>();

    private long witnessedAt;
    private boolean vouchedFor;
    private long extension;
    private long shortenedAt;
    private boolean waitedForOthers;
    private final Suspicion historyEntry;

    OpenSuspicion(MemberEntry suspect, @Nullable MemberEntry before, Suspicion historyEntry, long now) {
        this.suspect = suspect;
        this.before = before;
        this.historyEntry = historyEntry;
        this.since = now;
        this.shortenedAt = now;
    }

    /** The entry that began this suspicion. */
    MemberEntry suspect() {
        return suspect;
    }

    /** The entry that the replica had when this suspicion began; null if it had none. */
    @Nullable
    MemberEntry before() {
        return before;
    }

    Suspicion historyEntry() {
        return historyEntry;
    }

    boolean isOf(long incarnation, long refutation) {
        return suspect.incarnation() == incarnation && suspect.refutation() == refutation;
    }

    /** Whether the accusation is new. If a vouch has ended its suspicion, an accuser may accuse again. */
    boolean accuse(NodeId accuser, boolean portClosed, long now) {
        boolean fresh = accusers.add(accuser);
        if (fresh && accusers.size() <= SuspicionTimeouts.MAX_CONFIRMATIONS) {
            shortenedAt = now;
        }
        boolean freshWitness = portClosed && witnesses.add(accuser);
        if (freshWitness && witnesses.size() == SuspicionTimeouts.CLOSED_PORT_ACCUSERS) {
            witnessedAt = now;
        }
        return fresh || freshWitness;
    }

    /** Whether that accuser found the suspect's port closed. */
    boolean foundPortClosed(NodeId accuser) {
        return witnesses.contains(accuser);
    }

    /** Whether enough accusers found the suspect's port closed, and no node has vouched for the suspect. */
    boolean isPortClosed() {
        return !vouchedFor && witnesses.size() >= SuspicionTimeouts.CLOSED_PORT_ACCUSERS;
    }

    /** Since when {@link #isPortClosed} is true, not counting pauses of this process. */
    long portClosedSince() {
        return witnessedAt + extension;
    }

    /** Ends the suspicion of one accuser. */
    void vouch(NodeId accuser) {
        accusers.remove(accuser);
        witnesses.remove(accuser);
        vouchedFor = true;
    }

    Set<NodeId> accusers() {
        return accusers;
    }

    /** Whether it has accusers. None if it is only known from another replica, or if vouches ended all accusations. */
    boolean hasAccusers() {
        return !accusers.isEmpty();
    }

    boolean isFirstAccuser(NodeId node) {
        return accusers.stream().min(NodeId::compareTo).filter(node::equals).isPresent();
    }

    long since() {
        return since;
    }

    /** This process was paused, so refutations and vouches may be waiting to be read. */
    void extend(long millis) {
        extension += millis;
    }

    /**
     * When the suspicion ends.
     *
     * @param sinceBegin how long it lasts from its beginning
     * @param sinceShortened how long it lasts at least after an accuser made it shorter, so that the suspect has time
     *     to refute it
     */
    long deadline(long sinceBegin, long sinceShortened) {
        return extension + Math.max(since + sinceBegin, shortenedAt + sinceShortened);
    }

    /** True on the first call only. */
    boolean tryDefer() {
        boolean waits = !waitedForOthers;
        waitedForOthers = true;
        return waits;
    }
}
