package io.barrel.p2p.sample;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.roster.MemberStatus;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.spring.boot.listener.P2pListener;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.schedule.P2pScheduled;
import io.barrel.p2p.wire.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.springframework.stereotype.Component;

/** A job that every node has and one of them runs: every two seconds it counts the nodes and tells all of them. */
@Component
class Reports {

    static final String JOB = "report";
    static final int CAPACITY = 8;

    private static final String TOPIC = "reports";

    private final BarrelP2p node;
    private final P2pTemplate template;
    private final EventFeed feed;
    private final NavigableMap<Instant, Report> reports = new ConcurrentSkipListMap<>();

    Reports(BarrelP2p node, P2pTemplate template, EventFeed feed) {
        this.node = node;
        this.template = template;
        this.feed = feed;
    }

    /** If it throws, it is tried again; if this node dies, another one runs it. */
    @P2pScheduled(name = JOB, fixedRate = "2s")
    void count(Occurrence occurrence) {
        int alive = node.roster().count(MemberStatus.ALIVE);
        template.publish(TOPIC, new Count(occurrence.scheduledFor(), alive))
                .toCompletableFuture()
                .join();
    }

    /** A node may die after its broadcast but before the run ends. The repeated report then replaces the first. */
    @P2pListener(topic = TOPIC)
    void on(Count count, NodeId origin) {
        reports.put(count.due(), new Report(count.due(), origin.value(), count.alive()));
        while (reports.size() > CAPACITY) {
            reports.pollFirstEntry();
        }
        feed.touch();
    }

    /** The last reports, newest first. */
    List<Report> last() {
        return List.copyOf(reports.descendingMap().values());
    }

    /** The payload of a broadcast. */
    record Count(Instant due, int alive) {}

    /**
     * A report.
     *
     * @param due the time at which it was to be written
     * @param from the node that wrote it
     * @param alive how many nodes were alive
     */
    record Report(Instant due, String from, int alive) {}
}
