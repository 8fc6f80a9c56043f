package io.barrel.p2p.test;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node of a {@link Deployment}, for as long as its disk exists. */
final class DeployedNode {

    final int index;
    final DiskHistory disk;

    /** Nodes of one cluster are each other's contacts. */
    int cluster;

    /** Its side of a network partition. */
    int side;

    /** Null while it is down. */
    @Nullable
    DeployedApplication application;

    /** Virtual time; -1 while it is not paused. */
    long pausedAt = -1;

    /** The true time when it first went down or was paused since it last ran beside a peer for a while; 0 if never. */
    long downSince;

    /** Whether one of those downtimes may have lasted over an hour by its clock. */
    boolean wasLongDown;

    /** Whether it has made its first copy beside a node that was as outdated as after such a downtime. */
    boolean hasOutdatedSource;

    /** Whether it has ever been synchronized with this disk and this cluster. */
    boolean wasReady;

    /** The true time at which it last stopped running. */
    long awaySince;

    /** Whether its pause is that of a suspended machine, whose monotonic clock stands still. */
    boolean suspended;

    /** By how many milliseconds its clock is ahead. */
    long clockAhead;

    /** How much of that it may believe, also for a while after the correction. */
    long believedAhead;

    /** Whether its timestamps may be ahead: it has believed such a clock, and no peer has confirmed the correction. */
    boolean stampsAhead;

    /** A peer has had the time to confirm its writes until this virtual time. */
    long confirmedUntil = -1;

    /** The changes of which all its peers were informed when it made its first copy. */
    Set<RecordedChange> inherited = Set.of();

    /** The same until that copy is complete; null before its first start. */
    @Nullable
    Set<RecordedChange> inheriting;

    /** Whether its last hand-over reported success. */
    boolean handedOver;

    boolean leaving;

    /** The peers that it did not know of when it left, because a network partition had only just healed. */
    List<DeployedNode> strangers = List.of();

    /** Whether it has reported since its start that it is synchronized. */
    boolean ready;

    /** What it must have when it first reports that. */
    Set<RecordedChange> expected = Set.of();

    /** The ends of reminders that it must know before it fires any, since it started or woke from a pause. */
    Set<RecordedChange> over = Set.of();

    /** The peers that it could reach when it was paused. Without any, it was in a network partition of its own. */
    List<DeployedNode> peersAtPause = List.of();

    /** Whether all of those were still starting, and had not joined it. */
    boolean aloneAtPause;

    /** Whether its last pause was long, and ended beside a peer that it had before. */
    boolean woken;

    long resumedAt;

    DeployedNode(DiskHistory disk, int cluster) {
        this.index = disk.node;
        this.disk = disk;
        this.cluster = cluster;
    }

    boolean isUp() {
        return application != null;
    }

    boolean isPaused() {
        return pausedAt >= 0;
    }

    /** Whether it gets requests. */
    boolean serves() {
        return isUp() && !isPaused();
    }

    boolean reaches(DeployedNode other) {
        return other.index != index
                && other.serves()
                && !other.leaving
                && other.cluster == cluster
                && other.side == side
                && Math.abs(other.clockAhead - clockAhead) <= SimSettings.MAX_CLOCK_DIFFERENCE;
    }

    DeployedApplication application() {
        return Objects.requireNonNull(application, "the node is down");
    }

    @Override
    public String toString() {
        return "n" + index;
    }
}
