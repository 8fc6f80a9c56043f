package io.barrel.p2p.internal.io.quic;

import io.barrel.p2p.internal.io.link.Loop;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs the keep-alive checks of links in groups, so that the loop wakes once for many links. A group is small enough
 * not to delay other work of the loop. Confined to the loop.
 */
final class KeepAliveScheduler {

    static final int LINKS_PER_GROUP = 32;

    private final Loop loop;
    private final long periodMillis;
    private final List<Group> groups = new ArrayList<>();

    KeepAliveScheduler(Loop loop, long periodMillis) {
        this.loop = loop;
        this.periodMillis = Math.max(1, periodMillis);
    }

    /** Runs the check of a link in each period from now on. The first time is after one to two periods. */
    Group register(Runnable check) {
        for (Group group : groups) {
            if (group.hasCapacity()) {
                group.added.add(check);
                return group;
            }
        }
        Group group = new Group();
        group.links.add(check);
        groups.add(group);
        loop.schedule(group::run, periodMillis);
        return group;
    }

    /** The links that are checked together. */
    final class Group {

        private final Set<Runnable> links = new LinkedHashSet<>();
        /** Skipped in the next tick, so that their peers have a period to respond. */
        private final Set<Runnable> added = new LinkedHashSet<>();

        private boolean hasCapacity() {
            return links.size() + added.size() < LINKS_PER_GROUP;
        }

        void deregister(Runnable check) {
            links.remove(check);
            added.remove(check);
        }

        private void run() {
            if (links.isEmpty() && added.isEmpty()) {
                groups.remove(this);
                return;
            }
            loop.schedule(this::run, periodMillis);
            List<Runnable> due = List.copyOf(links);
            links.addAll(added);
            added.clear();
            for (Runnable check : due) {
                if (links.contains(check)) {
                    check.run();
                }
            }
        }
    }
}
