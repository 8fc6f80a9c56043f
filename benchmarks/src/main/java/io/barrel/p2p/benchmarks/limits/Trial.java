package io.barrel.p2p.benchmarks.limits;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Causes one event in a cluster, and measures it. */
final class Trial {

    private static final Duration POLL = Duration.ofMillis(100);

    /** The loops are quiet when together they use less than a tenth of this time. */
    private static final Duration QUIET = Duration.ofSeconds(1);

    private static final int MAX_QUIET_WAITS = 10;

    private final Kind kind;
    private final Ledger ledger;
    private final Cluster cluster;
    private final Duration timeout;
    private final Row row;

    private long begin = System.nanoTime();

    private Trial(Row row, Ledger ledger, Cluster cluster, Duration timeout) {
        this.kind = row.kind;
        this.ledger = ledger;
        this.cluster = cluster;
        this.timeout = timeout;
        this.row = row;
    }

    /** Measures the events of one kind and size. A start that is missed has no further events. */
    static void run(Kind kind, int size, LimitSettings settings, Consumer<Row> results)
            throws IOException, InterruptedException {
        Ledger ledger = kind.ledger(size);
        try (Cluster cluster = new Cluster(kind, size, ledger, settings)) {
            for (Event event : kind.events()) {
                Row row = new Row(kind, size, event);
                new Trial(row, ledger, cluster, settings.timeout()).measure();
                results.accept(row);
                if (row.missed && event == Event.START) {
                    return;
                }
            }
        }
    }

    private interface Step {
        void run() throws Miss, IOException, InterruptedException;
    }

    private void measure() throws IOException, InterruptedException {
        attempt(() -> {
            cause();
            ledger.write(row.event, cluster.members().get(0));
            awaitSettled();
            row.settledNanos = System.nanoTime() - begin;
            awaitQuiet();
        });
        attempt(this::addUsage);
        row.suspected = cluster.takeSuspected();
        attempt(() -> row.lost = ledger.missing(cluster.members()));
        attempt(this::collect);
    }

    /** A miss goes into the row, so that the other figures are still taken. */
    private void attempt(Step step) throws IOException, InterruptedException {
        try {
            step.run();
        } catch (Miss miss) {
            row.add(miss);
        }
    }

    private void cause() throws Miss, IOException, InterruptedException {
        switch (row.event) {
            case START -> {
                begin();
                cluster.add(1);
                cluster.add(2);
                await("the nodes did not form a cluster", this::areReady);
            }
            case LEAVE -> {
                NodeProcess leaver = busiest(kind.hasLocks() ? 1 : 0);
                begin();
                row.usage = cluster.leave(leaver);
            }
            case JOIN -> {
                begin();
                cluster.add(1);
                await("the new node did not join", this::areReady);
            }
            case KILL -> {
                NodeProcess victim = busiest(0);
                begin();
                cluster.kill(victim);
            }
            case TICKS -> begin();
        }
    }

    /** Leaves out what has happened between the events. */
    private void begin() throws Miss, InterruptedException {
        ledger.begin(row.event);
        addUsage();
        row.usage = Usage.NONE;
        cluster.takeSuspected();
        begin = System.nanoTime();
    }

    /** The member with the most work, and among equals the oldest, apart from so many of the oldest. */
    private NodeProcess busiest(int spared) throws Miss, InterruptedException {
        List<NodeProcess> members = cluster.members();
        int[] work = new int[members.size()];
        int busiest = spared;
        for (int i = 0; i < work.length; i++) {
            work[i] = ledger.work(members.get(i));
            busiest = i > spared && work[i] > work[busiest] ? i : busiest;
        }
        int total = Arrays.stream(work).sum();
        if (total > 0) {
            row.notes.add("the node had " + Math.round(100.0 * work[busiest] / total) + " % of the work");
        }
        return members.get(busiest);
    }

    private interface Condition {
        boolean holds() throws Miss, InterruptedException;
    }

    private void awaitSettled() throws Miss, InterruptedException {
        await("the nodes did not all become ready", this::areReady);
        await("a node got no work", this::isShared);
        await("items stayed missing", () -> ledger.missing(cluster.members()) == 0);
    }

    private void await(String otherwise, Condition condition) throws Miss, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - end > 0) {
                throw new Miss(otherwise + " for " + timeout.toSeconds() + " s");
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    private boolean areReady() throws Miss, InterruptedException {
        for (NodeProcess member : cluster.members()) {
            if (!member.isReady(cluster.members().size())) {
                return false;
            }
        }
        return true;
    }

    private boolean isShared() throws Miss, InterruptedException {
        for (NodeProcess member : cluster.members()) {
            if (kind.isShared() && ledger.work(member) == 0) {
                return false;
            }
        }
        return true;
    }

    /** Includes the work that follows an event and that no condition shows. Jobs that are spread never rest. */
    private void awaitQuiet() throws Miss, InterruptedException {
        addUsage();
        for (int i = 0; i < MAX_QUIET_WAITS; i++) {
            Thread.sleep(QUIET.toMillis());
            if (addUsage() < QUIET.toNanos() / 10 || kind == Kind.JOBS) {
                return;
            }
        }
        row.notes.add("the loops stayed busy");
    }

    /** Adds what the members have used since they were last asked, and returns the part of their loops. */
    private long addUsage() throws Miss, InterruptedException {
        long before = row.usage.loop();
        for (NodeProcess member : cluster.members()) {
            row.usage = row.usage.plus(member.takeUsage());
        }
        return row.usage.loop() - before;
    }

    /** Collects on one node at a time, and lets the cluster recover from those pauses before the next event. */
    private void collect() throws Miss, InterruptedException {
        long fullest = 0;
        for (NodeProcess member : cluster.members()) {
            fullest = Math.max(fullest, member.heap());
        }
        row.heapBytes = fullest;
        if (!row.missed) {
            await("the nodes did not recover from the collection", this::areReady);
        }
    }
}
