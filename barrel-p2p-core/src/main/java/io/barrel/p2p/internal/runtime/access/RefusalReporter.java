package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.memory.Throttle;
import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.protocol.replica.RefusedUpdate;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Declined;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.wire.NodeId;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports updates that this node refused from its peers, and that they refused from it. The sender is notified,
 * because the cause must be fixed there. On the loop.
 */
public final class RefusalReporter {

    /** How long a refusal of one kind is not reported to the same peer again. Its problem there lasts longer. */
    static final long REPEAT_MILLIS = 240_000;

    private static final int MAX_REMEMBERED = 256;

    /** After this time without an entry dated in the future, the next one gets a new grace period. */
    private static final long CLOCK_PERIOD = 600_000;

    /**
     * How long entries dated in the future are not reported at first: they usually end before an operator could act.
     */
    private static final long CLOCK_GRACE = 60_000;

    /** The frame needs the name of a replica; the text of the refusal says which one it was. */
    private static final String REPLICA = "declined";

    /** The fix of a refusal; refusals of other kinds are not reported to the sender. */
    private static final Map<String, String> ADVICE = Map.of(
            Refusal.CLOCK_SKEW.label(),
                    "Run NTP on both hosts: a timestamp is ahead by more than barrel.p2p.replica.max-clock-skew.",
            Refusal.TOO_LARGE.label(), "Shorten the sender's barrel.p2p.metadata, or the metadata of its service.",
            Refusal.FULL.label(), "Remove such entries. For maps and reminders, give the refusing node more heap.",
            Refusal.MALFORMED.label(), "Run the same release, or consecutive ones, on both nodes.");

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.access.Refusals");

    private final NodeStatistics statistics;
    private final Predicate<NodeId> linked;
    private final BiConsumer<NodeId, Frame> send;
    private final Problems problems;
    private final Throttle<RefusalKey> sent = new Throttle<>(REPEAT_MILLIS, MAX_REMEMBERED);
    private long futureSince;
    private long futureReceivedAt = Long.MIN_VALUE / 2;

    /**
     * Nothing was refused yet.
     *
     * @param linked whether there is a link to a node
     * @param send sends a frame over it
     */
    public RefusalReporter(
            NodeStatistics statistics, Problems problems, Predicate<NodeId> linked, BiConsumer<NodeId, Frame> send) {
        this.statistics = statistics;
        this.linked = linked;
        this.send = send;
        this.problems = problems;
    }

    private record RefusalKey(NodeId peer, String refusal) {}

    /**
     * Counts and reports a refusal.
     *
     * @param clocksDiffer whether clock skew is reported already, which explains entries dated in the future
     */
    public void onRefused(RefusedUpdate refused, boolean clocksDiffer, long now) {
        statistics.refused(refused.refusal()).increment();
        boolean future = refused.refusal() == Refusal.CLOCK_SKEW;
        if (future && isTransient(now)) {
            return;
        }
        notifyPeer(refused, now);
        String what = "Refused from " + refused.from() + ": " + LogSafeText.of(refused.what());
        log.atDebug()
                .addKeyValue("peer", refused.from())
                .addKeyValue("refusal", refused.refusal())
                .log(what);
        // Echoes follow a restart, and what a busy node refuses comes again.
        if (refused.refusal() != Refusal.ECHO && refused.refusal() != Refusal.BUSY && !(future && clocksDiffer)) {
            report(refused.refusal().label(), what, Map.of("peer", refused.from(), "refusal", refused.refusal()));
        }
    }

    /** Whether entries dated in the future have arrived only for a short time. */
    private boolean isTransient(long now) {
        if (now - futureReceivedAt > CLOCK_PERIOD) {
            futureSince = now;
        }
        futureReceivedAt = now;
        return now - futureSince < CLOCK_GRACE;
    }

    private void notifyPeer(RefusedUpdate refused, long now) {
        String word = refused.refusal().label();
        if (ADVICE.containsKey(word)
                && linked.test(refused.from())
                && sent.tryAcquire(new RefusalKey(refused.from(), word), now)) {
            String what = refused.what();
            String truncated = what.substring(0, Math.min(what.length(), Declined.MAX_TEXT));
            send.accept(refused.from(), NodeFrames.encode(new ReplicaFrame(REPLICA, new Declined(0, truncated, word))));
        }
    }

    /**
     * A peer refused something that this node sent to it.
     *
     * @param clocksDiffer as of {@link #onRefused}
     */
    public void onDeclined(NodeId peer, Declined declined, boolean clocksDiffer) {
        // All unknown words count as one; otherwise a peer could fill the log with them.
        String word = ADVICE.containsKey(declined.refusal()) ? declined.refusal() : "unknown";
        if (!(clocksDiffer && word.equals(Refusal.CLOCK_SKEW.label()))) {
            String what = peer + " refuses " + LogSafeText.of(declined.what()) + " that this node sent";
            report(word, what, Map.of("peer", peer, "refusal", word));
        }
    }

    private void report(String word, String what, Map<String, Object> keys) {
        String fix = ADVICE.getOrDefault(word, "Read the logs of both nodes, and revoke one that forges updates.");
        problems.record(
                ProblemCode.UPDATES_REFUSED,
                word,
                count -> ProblemCode.UPDATES_REFUSED
                        .warning(word, what + " (" + Problem.count(count, "refusal") + ").", fix)
                        .withKeys(keys));
    }
}
