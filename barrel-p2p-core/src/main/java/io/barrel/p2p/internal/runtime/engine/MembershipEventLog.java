package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.event.MemberDown;
import io.barrel.p2p.event.MemberSuspected;
import io.barrel.p2p.event.MemberUp;
import io.barrel.p2p.event.NodeEvent;
import io.barrel.p2p.event.NodeJoined;
import io.barrel.p2p.event.NodeLeft;
import io.barrel.p2p.event.NodeRevoked;
import io.barrel.p2p.internal.base.memory.LruMap;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.io.link.Loop;
import io.barrel.p2p.wire.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs membership changes, one line per change. Changes within a second are batched, such as the members that a node
 * finds when it joins, or those that restart. Each event is also logged individually at debug level. On the loop.
 */
final class MembershipEventLog {

    /** How long to wait for further changes after the first, in milliseconds. */
    static final long BATCH_MILLIS = 1_000;

    /** How many names a line has; of the others it gives only the number. */
    static final int MAX_NAMES = 8;

    /** How many members are remembered as gone, so that they can be logged as back, and how many as suspected. */
    static final int MAX_GONE = 1_024;

    // The documented name of the logger of these events.
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.engine.Overlay");

    private final NodeId self;
    private final String cluster;
    private final Loop loop;
    private final IntSupplier alive;
    private final Map<NodeId, Change> changes = new LinkedHashMap<>();
    private final Set<NodeId> gone = Collections.newSetFromMap(new LruMap<>(MAX_GONE));

    /** The incarnations of the suspected members, which tell a refutation from a restart. */
    private final Map<NodeId, Long> suspected = new LruMap<>(MAX_GONE);

    /** The neighbour that this node has gained while it had none. */
    private @Nullable NodeId contact;

    /** How many members there were before: a node that has left knows none any more. */
    private int members;
    /** Set while there is something to log. */
    private Loop.@Nullable Cancellable flushTask;

    /** What happened to a member, in the words of the log. */
    private enum Change {
        JOINED,
        CAME_BACK,
        LEFT,
        FAILED
    }

    /**
     * The log of a node.
     *
     * @param cluster its name
     * @param alive returns how many members are alive, this node included
     */
    MembershipEventLog(NodeId self, String cluster, Loop loop, IntSupplier alive) {
        this.self = self;
        this.cluster = cluster;
        this.loop = loop;
        this.alive = alive;
    }

    /** Takes events in their order, and logs them soon. */
    void report(List<NodeEvent> events) {
        events.forEach(this::add);
        if (contact == null && changes.isEmpty()) {
            return;
        }
        members = alive.getAsInt();
        if (flushTask == null) {
            flushTask = loop.schedule(
                    () -> {
                        members = alive.getAsInt();
                        flush();
                    },
                    BATCH_MILLIS);
        }
    }

    private void add(NodeEvent event) {
        if (log.isDebugEnabled()) {
            // There may be thousands at once, and few applications log them.
            log.atDebug()
                    .addKeyValue("node", self)
                    .addKeyValue("eventType", event.word())
                    .log("{}: {}", LogSafeText.of(event.text()), LogSafeText.of(event.toString()));
        }
        if (event instanceof MemberUp up) {
            onUp(up);
        } else if (event instanceof MemberSuspected suspicion) {
            suspected.put(suspicion.node(), suspicion.incarnation());
        } else if (event instanceof MemberDown down) {
            recordChange(down.node(), down.left() ? Change.LEFT : Change.FAILED);
            suspected.remove(down.node());
            gone.add(down.node());
        } else if (event instanceof NodeJoined joined) {
            contact = joined.contact();
        } else if (event instanceof NodeLeft) {
            suspected.clear();
            flush();
            log.atInfo().addKeyValue("node", self).log("Left cluster '{}'", cluster);
        } else if (event instanceof NodeRevoked revoked) {
            log.atInfo()
                    .addKeyValue("node", self)
                    .addKeyValue("peer", revoked.node())
                    .log(
                            "{} was revoked by {}: {}",
                            revoked.node(),
                            revoked.issuer(),
                            LogSafeText.of(revoked.reason()));
        }
    }

    private void onUp(MemberUp up) {
        if (Objects.equals(suspected.remove(up.node()), up.incarnation())) {
            // It has refuted a suspicion, and was a member all along.
            return;
        }
        boolean back = gone.remove(up.node());
        // It was marked dead by mistake, as members on the other side briefly are when a network partition heals.
        if (changes.get(up.node()) == Change.FAILED) {
            changes.remove(up.node());
        } else {
            recordChange(up.node(), back ? Change.CAME_BACK : Change.JOINED);
        }
    }

    /** Only the last change of a member is logged, at its place in the order. */
    private void recordChange(NodeId member, Change change) {
        changes.remove(member);
        changes.put(member, change);
    }

    private void flush() {
        if (flushTask != null) {
            flushTask.cancel();
            flushTask = null;
        }
        if (contact != null) {
            // Both ends of a first link may log this, and neither knows which of them was the cluster.
            log.atInfo()
                    .addKeyValue("node", self)
                    .addKeyValue("peer", contact)
                    .log(
                            "Joined cluster '{}' through {}, or {} joined this node{}",
                            cluster,
                            contact,
                            contact,
                            members(2));
            contact = null;
            changes.values().removeIf(change -> change == Change.JOINED || change == Change.CAME_BACK);
        }
        List<NodeId> same = new ArrayList<>();
        Change last = null;
        for (Map.Entry<NodeId, Change> next : changes.entrySet()) {
            if (last != null && last != next.getValue()) {
                report(last, same);
                same.clear();
            }
            last = next.getValue();
            same.add(next.getKey());
        }
        if (last != null) {
            report(last, same);
        }
        changes.clear();
    }

    private void report(Change change, List<NodeId> members) {
        String names = names(members);
        String verb = change.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        log.atInfo().addKeyValue("node", self).addKeyValue("peer", names).log("{} {}{}", names, verb, members(1));
    }

    /** The end of a line. It has no count below the least: the member list has not arrived, or the node is leaving. */
    private String members(int least) {
        return members < least ? "" : ": the cluster now has " + Problem.count(members, "member");
    }

    static String names(List<NodeId> members) {
        String names =
                members.stream().sorted().limit(MAX_NAMES).map(NodeId::value).collect(Collectors.joining(", "));
        return members.size() <= MAX_NAMES ? names : names + " and " + (members.size() - MAX_NAMES) + " more";
    }
}
