package io.barrel.p2p.test;

import io.barrel.p2p.leader.Candidacy;
import io.barrel.p2p.leader.Leadership;
import io.barrel.p2p.schedule.Occurrence;
import io.barrel.p2p.schedule.Recurrence;
import io.barrel.p2p.schedule.Reminder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Gives each node a leader's method, a job and a reminder listener, and keeps an outside record of their calls. */
final class WorkRecord {

    private static final long CALL_MILLIS = 50;

    /** The leaderships, in the order in which they began. */
    final List<Term> terms = new ArrayList<>();

    /** The runs of the job and the listener, by occurrence. */
    final Map<String, List<Run>> runs = new LinkedHashMap<>();

    /** The reminders that were acknowledged, and have not fired. */
    final Set<String> pending = new TreeSet<>();

    /** When each leader last began a call although it had a successor. */
    final Map<TestNode, Duration> staleCalls = new LinkedHashMap<>();

    int leaderCalls;
    int ticks;

    private final InMemoryCluster cluster;
    private final Set<String> fired = new TreeSet<>();

    record Term(TestNode node, Leadership leadership, Duration since) {}

    record Run(TestNode node, Duration at) {}

    /** Returns when the work is spread over the nodes. */
    WorkRecord(InMemoryCluster cluster) {
        this.cluster = cluster;
        cluster.nodes().forEach(this::deploy);
        cluster.advance(Duration.ofSeconds(8));
    }

    private void deploy(TestNode node) {
        lead(node, node.p2p().leaders().campaign("boss"));
        node.p2p().schedules().schedule("tick", Recurrence.every(Duration.ofSeconds(1)), tick -> {
            ticks++;
            onRun(node, tick);
        });
        node.p2p().reminders().handle("mail", mail -> {
            fired.add(mail.job());
            pending.remove(mail.job());
            onRun(node, mail);
        });
    }

    /** The thread also checks during a pause, because it might wake at any moment, and before the loop. */
    private void lead(TestNode node, Candidacy candidacy) {
        candidacy.leadership().filter(Leadership::isHeld).ifPresent(held -> onLeaderCall(node, held));
        cluster.memoryNetwork().time().after(CALL_MILLIS, () -> lead(node, candidacy));
    }

    @SuppressWarnings("ReferenceEquality") // compared by identity
    private void onLeaderCall(TestNode node, Leadership held) {
        leaderCalls++;
        if (terms.stream().noneMatch(term -> term.leadership() == held)) {
            terms.add(new Term(node, held, cluster.now()));
        } else if (leader() != node) {
            staleCalls.put(node, cluster.now());
        }
    }

    private void onRun(TestNode node, Occurrence occurrence) {
        runs.computeIfAbsent(occurrence.id(), id -> new ArrayList<>()).add(new Run(node, cluster.now()));
    }

    /** The node whose leadership began last. */
    TestNode leader() {
        return terms.get(terms.size() - 1).node();
    }

    /** Lets time pass, in which that node schedules a reminder each second. */
    void order(TestNode node, Duration duration) {
        for (int second = 0; second < duration.toSeconds(); second++) {
            String name = "order-" + cluster.now().toMillis();
            node.p2p()
                    .reminders()
                    .schedule("mail", name, Reminder.in(Duration.ofSeconds(2)))
                    .thenRun(() -> {
                        if (!fired.contains(name)) {
                            pending.add(name);
                        }
                    });
            cluster.advance(Duration.ofSeconds(1));
        }
    }

    /** Waits for a further leader call, a further tick, and all reminders. */
    void awaitProgress(Duration atMost) {
        int callsBefore = leaderCalls;
        int ticksBefore = ticks;
        cluster.await(() -> leaderCalls > callsBefore && ticks > ticksBefore && pending.isEmpty(), atMost);
    }
}
