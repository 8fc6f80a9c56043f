package io.barrel.p2p.access;

import io.barrel.p2p.metrics.NodeStatistics;
import io.barrel.p2p.node.NodeFrames;
import io.barrel.p2p.node.NodeOutput;
import io.barrel.p2p.replica.ReplicaFrame;
import io.barrel.p2p.replica.ReplicaMessage.Declined;
import io.barrel.p2p.replica.ReplicaPolicy.Refusal;
import io.barrel.p2p.text.ShownText;
import io.barrel.p2p.wire.Frame;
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
public final class Refusals {

    /**
     * How long a refusal of one kind is neither reported to the same peer again, nor logged again when that peer
     * reports one.
     */
    static final long NEWS = 3_600_000;

    private static final long PERIOD = 1_000;
    private static final int MAX_REMEMBERED = 256;

    /**
     * The pause between two lines about entries dated in the future: peers that hold one offer it again and again, and
     * it takes time to fix.
     */
    private static final long CLOCK_PERIOD = 600_000;

    /** How long such entries are not logged at first: usually it is over before an operator could act. */
    private static final long CLOCK_PATIENCE = 60_000;

    /** The frame needs the name of a replica; the text of the refusal says which one it was. */
    private static final String REPLICA = "declined";

    /** What the sender can do about a refusal; refusals of other kinds are not reported to it. */
    private static final Map<String, String> ADVICE = Map.of(
            Refusal.CLOCK_SKEW.word(),
            "its time stamp is further ahead of the clock there than barrel.p2p.replica.max-clock-skew; check the"
                    + " clocks of both hosts",
            Refusal.TOO_LARGE.word(),
            "it is too large; shorten barrel.p2p.metadata, or the metadata of the service",
            Refusal.FULL.word(),
            "that node has no room for more",
            Refusal.MALFORMED.word(),
            "it cannot be read there; the versions of the two nodes may be too far apart");

    private static final Logger log = LoggerFactory.getLogger(Refusals.class);

    private final NodeStatistics statistics;
    private final Predicate<NodeId> linked;
    private final BiConsumer<NodeId, Frame> send;
    private final Map<Refusal, Quiet> quiet = new EnumMap<>(Refusal.class);
    private final Map<News, Long> sent = new LinkedHashMap<>();
    private final Map<News, Long> heard = new LinkedHashMap<>();
    private long futureSince;
    private long futureHeardAt = Long.MIN_VALUE / 2;

    /**
     * Nothing was refused yet.
     *
     * @param linked whether there is a link to a node
     * @param send sends a frame over it
     */
    public Refusals(NodeStatistics statistics, Predicate<NodeId> linked, BiConsumer<NodeId, Frame> send) {
        this.statistics = statistics;
        this.linked = linked;
        this.send = send;
    }

    private record Quiet(long until, long unlogged) {}

    private record News(NodeId peer, String refusal) {}

    /**
     * Counts and logs a refusal. A line for each would let a hostile peer fill the disk, so the counter says how often
     * it happened.
     *
     * @param clocksDiffer whether that is logged already, which explains entries dated in the future
     */
    public void refused(NodeOutput.Refused refused, boolean clocksDiffer, long now) {
        statistics.refused(refused.refusal()).increment();
        boolean future = refused.refusal() == Refusal.CLOCK_SKEW;
        if (future && isPassing(now)) {
            return;
        }
        tell(refused, now);
        if (future && clocksDiffer) {
            return;
        }
        Quiet before = quiet.get(refused.refusal());
        if (before != null && now < before.until()) {
            quiet.put(refused.refusal(), new Quiet(before.until(), before.unlogged() + 1));
            return;
        }
        long unlogged = before == null ? 0 : before.unlogged();
        // Echoes are expected after a restart.
        log.atLevel(refused.refusal() == Refusal.ECHO ? Level.DEBUG : Level.WARN)
                .addKeyValue("peer", refused.from())
                .addKeyValue("refusal", refused.refusal())
                .log(
                        "Refused from {}: {} ({}){}",
                        refused.from(),
                        ShownText.of(refused.what()),
                        refused.refusal(),
                        unlogged == 0 ? "" : ", and " + unlogged + " more before");
        quiet.put(refused.refusal(), new Quiet(now + (future ? CLOCK_PERIOD : PERIOD), 0));
    }

    /** Whether entries dated in the future have arrived only for a short time. */
    private boolean isPassing(long now) {
        if (now - futureHeardAt > CLOCK_PERIOD) {
            futureSince = now;
        }
        futureHeardAt = now;
        return now - futureSince < CLOCK_PATIENCE;
    }

    private void tell(NodeOutput.Refused refused, long now) {
        String word = refused.refusal().word();
        if (ADVICE.containsKey(word)
                && linked.test(refused.from())
                && isNews(sent, new News(refused.from(), word), now)) {
            String what = refused.what();
            String fitting = what.substring(0, Math.min(what.length(), Declined.MAX_TEXT));
            send.accept(refused.from(), NodeFrames.encode(new ReplicaFrame(REPLICA, new Declined(0, fitting, word))));
        }
    }

    /**
     * A peer refused something that this node sent to it.
     *
     * @param clocksDiffer as of {@link #refused}
     */
    public void told(NodeId peer, Declined declined, boolean clocksDiffer, long now) {
        // All unknown words count as one; otherwise a peer could fill the log with them.
        String word = ADVICE.containsKey(declined.refusal()) ? declined.refusal() : "";
        boolean explained = clocksDiffer && word.equals(Refusal.CLOCK_SKEW.word());
        boolean news = !explained && isNews(heard, new News(peer, word), now);
        log.atLevel(news ? Level.WARN : Level.DEBUG)
                .addKeyValue("peer", peer)
                .addKeyValue("refusal", ShownText.of(declined.refusal()))
                .log(
                        "{} refuses {} that this node sent: {} ({})",
                        peer,
                        ShownText.of(declined.what()),
                        ADVICE.getOrDefault(declined.refusal(), "the log there says why"),
                        ShownText.of(declined.refusal()));
    }

    private static boolean isNews(Map<News, Long> known, News news, long now) {
        Long before = known.get(news);
        if (before != null && now - before < NEWS) {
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
