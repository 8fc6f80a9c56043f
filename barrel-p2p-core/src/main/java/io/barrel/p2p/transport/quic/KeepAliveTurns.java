package io.barrel.p2p.transport.quic;

import io.barrel.p2p.transport.Loop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs the keep-alive checks of links in groups, so that the loop wakes once for many links. A group is small enough
 * not to delay other work of the loop. Confined to the loop.
 */
final class KeepAliveTurns {

    static final int LINKS_PER_TURN = 32;

    private final Loop loop;
    private final long periodMillis;
    private final List<Turn> turns = new ArrayList<>();

    KeepAliveTurns(Loop loop, long periodMillis) {
        this.loop = loop;
        this.periodMillis = Math.max(1, periodMillis);
    }

    /** Runs the check of a link in each period from now on. The first time is after one to two periods. */
    Turn join(Runnable check) {
        for (Turn turn : turns) {
            if (turn.hasRoom()) {
                turn.joined.add(check);
                return turn;
            }
        }
        Turn turn = new Turn();
        turn.links.add(check);
        turns.add(turn);
        loop.schedule(turn::run, periodMillis);
        return turn;
    }

    /** The links that are checked together. */
    final class Turn {

        private final Set<Runnable> links = new LinkedHashSet<>();
        /** Skipped in the next tick, so that their peers have a period to respond. */
        private final Set<Runnable> joined = new LinkedHashSet<>();

        private boolean hasRoom() {
            return links.size() + joined.size() < LINKS_PER_TURN;
        }

        void leave(Runnable check) {
            links.remove(check);
            joined.remove(check);
        }

        private void run() {
            if (links.isEmpty() && joined.isEmpty()) {
                turns.remove(this);
                return;
            }
            loop.schedule(this::run, periodMillis);
            List<Runnable> present = List.copyOf(links);
            links.addAll(joined);
            joined.clear();
            for (Runnable check : present) {
                if (links.contains(check)) {
                    check.run();
                }
            }
        }
    }
}
