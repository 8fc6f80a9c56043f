package io.barrel.p2p.test.internal.memory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/**
 * The CPU time of a simulated node. While it computes, its tasks and packets wait, and what it sends leaves late. Like
 * an event loop, it alternates between the tasks that are due and a packet.
 */
public final class Processor {

    /** How many small datagrams the receive buffer of a node holds. Further ones are dropped. */
    static final int SOCKET_PACKETS = 4_096;

    /** A busy node flushes after this much CPU time, as a real one limits its read loop. */
    private static final int BATCH_MICROS = 1_000;

    /** As under a CPU limit of Linux, a node runs until it has used its share of this time, and is then throttled. */
    private static final long PERIOD_MILLIS = 100;

    private final VirtualTime time;
    private final Cores cores;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Deque<Runnable> packets = new ArrayDeque<>();

    /** The connections on which the current batch has sent a datagram. */
    private final Set<Object> written = new HashSet<>();

    private double share;
    private double busyUntil;
    private long periodEnd;
    private double usedInPeriod;
    private boolean busy;
    private int tasksBeforePacket;
    private long usedMicros;
    private long batchEnd;
    private long datagrams;

    /** An idle processor that gets at most that share of one of these cores. */
    public Processor(VirtualTime time, Cores cores, double share) {
        this.time = time;
        this.cores = cores;
        this.periodEnd = cores.nextPhase() % PERIOD_MILLIS;
        setShare(share);
    }

    /** Sets the share of a core, above 0 and at most 1, for work that begins from now on. */
    public void setShare(double share) {
        if (!(share > 0 && share <= 1)) {
            throw new IllegalArgumentException("The share of a core must be above 0 and at most 1: " + share);
        }
        this.share = share;
    }

    /** The CPU time that was used so far. */
    public long usedMicros() {
        return usedMicros;
    }

    /** How many datagrams were sent. */
    public long datagrams() {
        return datagrams;
    }

    /** Runs a task after some milliseconds, or later. It can be cancelled until it runs. */
    VirtualTime.Task after(long millis, Runnable task) {
        VirtualTime.Task[] timer = new VirtualTime.Task[1];
        timer[0] = time.after(millis, () -> {
            tasks.add(() -> {
                if (!timer[0].isCancelled()) {
                    task.run();
                }
            });
            wakeUp();
        });
        return timer[0];
    }

    void receive(Runnable packet) {
        if (packets.size() < SOCKET_PACKETS) {
            packets.add(packet);
            wakeUp();
        }
    }

    void charge(Cost cost) {
        usedMicros += cost.micros;
        busyUntil = Math.max(busyUntil, (double) time.now());
        double millis = cost.micros / 1e3;
        while (millis > 0) {
            if (busyUntil >= periodEnd) {
                periodEnd += PERIOD_MILLIS * (1 + (long) (busyUntil - periodEnd) / PERIOD_MILLIS);
                usedInPeriod = 0;
            }
            double run =
                    Math.max(0, Math.min(millis, PERIOD_MILLIS * Math.min(share, cores.fairShare()) - usedInPeriod));
            usedInPeriod += run;
            millis -= run;
            busyUntil = millis > 0 ? Math.max((double) periodEnd, busyUntil + run) : busyUntil + run;
        }
    }

    /** Returns whether a packet needs a datagram of its own. Those of one batch and connection share one. */
    boolean send(Object connection) {
        boolean first = written.add(connection);
        if (first) {
            datagrams++;
            charge(Cost.PACKET);
        }
        return first;
    }

    /** In how many milliseconds the work is done that has begun. */
    long remainingMillis() {
        return Math.max(0, (long) busyUntil - time.now());
    }

    private void wakeUp() {
        if (!busy) {
            busy = true;
            cores.acquire();
            charge(Cost.WAKE_UP);
            time.after(remainingMillis(), this::run);
        }
    }

    private void run() {
        while (remainingMillis() == 0) {
            if (tasks.isEmpty() && packets.isEmpty()) {
                busy = false;
                batchEnd = 0;
                cores.release();
                return;
            }
            if (usedMicros >= batchEnd) {
                batchEnd = usedMicros + BATCH_MICROS;
                written.clear();
            }
            next().run();
        }
        time.after(remainingMillis(), this::run);
    }

    private Runnable next() {
        if (tasksBeforePacket == 0 && !packets.isEmpty()) {
            tasksBeforePacket = tasks.size();
            return packets.remove();
        }
        tasksBeforePacket = Math.max(0, tasksBeforePacket - 1);
        return tasks.remove();
    }
}
