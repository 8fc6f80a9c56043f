package io.barrel.p2p.internal.runtime.access;

import io.barrel.p2p.internal.base.framing.Frame;
import io.barrel.p2p.internal.base.text.LogSafeText;
import io.barrel.p2p.internal.node.NodeFrames;
import io.barrel.p2p.internal.node.NodeOutput;
import io.barrel.p2p.internal.protocol.replica.ReplicaFrame;
import io.barrel.p2p.internal.protocol.replica.ReplicaMessage.Declined;
import io.barrel.p2p.internal.protocol.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.internal.runtime.metrics.NodeStatistics;
import io.barrel.p2p.wire.NodeId;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs updates that this node refused from its peers, and that they refused from it. Local refusals are counted and
 * logged, at most one line a second for each kind, with the number of suppressed ones; and the peer is notified,
 * because the cause must be fixed there. On the loop.
 */
public final class RefusalReporter {

    /**
     * How long a refusal of one kind is neither reported to the same peer again, nor logged again when that peer
     * reports one.
     */
    static final long REPEAT_MILLIS = 3_600_000;

    private static final long PERIOD = 1_000;
    private static final int MAX_REMEMBERED = 256;

    /**
     * The pause between two lines about entries dated in the future: peers that hold one offer it again and again, and
     * it takes time to fix.
     */
    private static final long CLOCK_PERIOD = 600_000;

    /** How long such entries are not logged at first: usually it is over before an operator could act. */
    private static final long CLOCK_GRACE = 60_000;

    /** The frame needs the name of a replica; the text of the refusal says which one it was. */
    private static final String REPLICA = "declined";

    /** What the sender can do about a refusal; refusals of other kinds are not reported to it. */
    private static final Map<String, String> ADVICE = Map.of(
            Refusal.CLOCK_SKEW.label(),
            "its timestamp is further ahead of the clock there than barrel.p2p.replica.max-clock-skew; check the"
                    + " clocks of both hosts",
            Refusal.TOO_LARGE.label(),
            "it is too large; shorten barrel.p2p.metadata, or the metadata of the service",
            Refusal.FULL.label(),
            "that node has no room for more",
            Refusal.MALFORMED.label(),
            "it cannot be read there; the versions of the two nodes may be too far apart");

    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.access.Refusals");

    private final NodeStatistics statistics;
    private final Predicate<NodeId> linked;
    private final BiConsumer<NodeId, Frame> send;
    private final Map<Refusal, Suppression> suppressions = new EnumMap<>(Refusal.class);
    private final Map<RefusalKey, Long> sent = new LinkedHashMap<>();
    private final Map<RefusalKey, Long> received = new LinkedHashMap<>();
    private long futureSince;
    private long futureReceivedAt = Long.MIN_VALUE / 2;

    /**
     * Nothing was refused yet.
     *
     * @param linked whether there is a link to a node
     * @param send sends a frame over it
     */
    public RefusalReporter(NodeStatistics statistics, Predicate<NodeId> linked, BiConsumer<NodeId, Frame> send) {
        this.statistics = statistics;
        this.linked = linked;
        this.send = send;
    }

    private record Suppression(long until, long suppressed) {}

    private record RefusalKey(NodeId peer, String refusal) {}

    /**
     * Counts and logs a refusal. A line for each would let a hostile peer fill the disk, so the counter says how often
     * it happened.
     *
     * @param clocksDiffer whether that is logged already, which explains entries dated in the future
     */
    public void onRefused(NodeOutput.Refused refused, boolean clocksDiffer, long now) {
        statistics.refused(refused.refusal()).increment();
        boolean future = refused.refusal() == Refusal.CLOCK_SKEW;
        if (future && isTransient(now)) {
            return;
        }
        notifyPeer(refused, now);
        if (future && clocksDiffer) {
            return;
        }
        Suppression before = suppressions.get(refused.refusal());
        if (before != null && now < before.until()) {
            suppressions.put(refused.refusal(), new Suppression(before.until(), before.suppressed() + 1));
            return;
        }
        long suppressed = before == null ? 0 : before.suppressed();
        // Echoes are expected after a restart.
        log.atLevel(refused.refusal() == Refusal.ECHO ? Level.DEBUG : Level.WARN)
                .addKeyValue("peer", refused.from())
                .addKeyValue("refusal", refused.refusal())
                .log(
                        "Refused from {}: {} ({}){}",
                        refused.from(),
                        LogSafeText.of(refused.kind()),
                        refused.refusal(),
                        suppressed == 0 ? "" : ", and " + suppressed + " more before");
        suppressions.put(refused.refusal(), new Suppression(now + (future ? CLOCK_PERIOD : PERIOD), 0));
    }

    /** Whether entries dated in the future have arrived only for a short time. */
    private boolean isTransient(long now) {
        if (now - futureReceivedAt > CLOCK_PERIOD) {
            futureSince = now;
        }
        futureReceivedAt = now;
        return now - futureSince < CLOCK_GRACE;
    }

    private void notifyPeer(NodeOutput.Refused refused, long now) {
        String word = refused.refusal().label();
        if (ADVICE.containsKey(word)
                && linked.test(refused.from())
                && isDue(sent, new RefusalKey(refused.from(), word), now)) {
            String what = refused.kind();
            String truncated = what.substring(0, Math.min(what.length(), Declined.MAX_TEXT));
            send.accept(refused.from(), NodeFrames.encode(new ReplicaFrame(REPLICA, new Declined(0, truncated, word))));
        }
    }

    /**
     * A peer refused something that this node sent to it.
     *
     * @param clocksDiffer as of {@link #onRefused}
     */
    public void onDeclined(NodeId peer, Declined declined, boolean clocksDiffer, long now) {
        // All unknown words count as one; otherwise a peer could fill the log with them.
        String word = ADVICE.containsKey(declined.refusal()) ? declined.refusal() : "";
        boolean explained = clocksDiffer && word.equals(Refusal.CLOCK_SKEW.label());
        boolean news = !explained && isDue(received, new RefusalKey(peer, word), now);
        log.atLevel(news ? Level.WARN : Level.DEBUG)
                .addKeyValue("peer", peer)
                .addKeyValue("refusal", LogSafeText.of(declined.refusal()))
                .log(
                        "{} refuses {} that this node sent: {} ({})",
                        peer,
                        LogSafeText.of(declined.what()),
                        ADVICE.getOrDefault(declined.refusal(), "the log there says why"),
                        LogSafeText.of(declined.refusal()));
    }

    private static boolean isDue(Map<RefusalKey, Long> known, RefusalKey news, long now) {
        Long before = known.get(news);
        if (before != null && now - before < REPEAT_MILLIS) {
            return false;
        }
        known.remove(news);
        known.put(news, now);
        if (known.size() > MAX_REMEMBERED) {
            known.remove(known.keySet().iterator().next());
        }
        return true;
    }
}
