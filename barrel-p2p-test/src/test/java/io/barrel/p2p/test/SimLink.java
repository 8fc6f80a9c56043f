package io.barrel.p2p.test;

import io.barrel.p2p.internal.base.framing.Route;
import org.jspecify.annotations.Nullable;

/**
 * A connection between two nodes, first in first out in each direction. Each end keeps it among its links until it
 * notices the loss, which is later than the loss itself and not at the same time at both ends.
 */
final class SimLink {

    private final SimNode dialler;
    private final SimNode listener;
    private final int diallerIncarnation;
    private final int listenerIncarnation;
    private final long since;
    private long lastToDialler;
    private long lastToListener;
    private long usedByDialler;
    private long usedByListener;
    private boolean cut;
    private boolean portClosed;
    private boolean diallerMute;
    private boolean listenerMute;
    private int epoch;
    private @Nullable Route route;

    /** A link over other nodes, which ends when one of them does. */
    SimLink(SimNode dialler, SimNode listener, @Nullable Route route, long now) {
        this(dialler, listener, now);
        this.route = route;
    }

    SimLink(SimNode dialler, SimNode listener, long now) {
        this.dialler = dialler;
        this.listener = listener;
        this.diallerIncarnation = dialler.incarnation();
        this.listenerIncarnation = listener.incarnation();
        this.since = now;
        this.usedByDialler = now;
        this.usedByListener = now;
    }

    SimNode dialler() {
        return dialler;
    }

    SimNode listener() {
        return listener;
    }

    SimNode other(SimNode end) {
        return end == dialler ? listener : dialler;
    }

    boolean isOf(SimNode end, int incarnation) {
        return incarnation == (end == dialler ? diallerIncarnation : listenerIncarnation);
    }

    /** The route from one end over other nodes; null if the link is direct. */
    @Nullable
    Route route(SimNode from) {
        return route == null || from == dialler ? route : route.reversed();
    }

    /** The link no longer needs other nodes. Messages in flight are lost. */
    void becomeDirect() {
        route = null;
        replace();
    }

    /** When it was created. */
    long since() {
        return since;
    }

    /** Nothing passes from now on; the ends will notice. */
    void cut() {
        cut = true;
    }

    /** The process at one end has ended, and its host says so. */
    void closePort() {
        portClosed = true;
    }

    boolean isPortClosed() {
        return portClosed;
    }

    boolean isCut() {
        return cut;
    }

    /** From now on what this end sends is lost; messages of the other end still arrive. */
    void mute(SimNode end) {
        if (end == dialler) {
            diallerMute = true;
        } else {
            listenerMute = true;
        }
    }

    boolean isMute(SimNode end) {
        return end == dialler ? diallerMute : listenerMute;
    }

    /** Messages in flight are lost, and neither end notices, because the connection was replaced by another. */
    void replace() {
        epoch++;
    }

    int epoch() {
        return epoch;
    }

    /** When a message arrives that could arrive at {@code time}: after those that were sent before it. */
    long arrival(SimNode to, long time) {
        if (to == dialler) {
            lastToDialler = Math.max(lastToDialler, time);
            return lastToDialler;
        }
        lastToListener = Math.max(lastToListener, time);
        return lastToListener;
    }

    void used(SimNode by, long now) {
        if (by == dialler) {
            usedByDialler = now;
        } else {
            usedByListener = now;
        }
    }

    long lastUsed(SimNode by) {
        return by == dialler ? usedByDialler : usedByListener;
    }
}
