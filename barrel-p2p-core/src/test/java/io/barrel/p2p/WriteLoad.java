package io.barrel.p2p;

import static io.barrel.testsupport.Timeouts.LONG_AWAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Puts, removes, schedules and cancels in the background, on one node after the other, as behind a load balancer. */
final class WriteLoad implements AutoCloseable {

    static final String MAP = "prices";

    /** Few enough for most of them to be written, removed and written again. */
    static final List<String> KEYS = AcknowledgedWrites.keys("key", 300);

    /** Between two changes of a key, so that the later one has the later timestamp on whichever node. */
    private static final long PAUSE_MILLIS = 5;

    private final AcknowledgedWrites writes;
    private final List<StateNode> serving = new CopyOnWriteArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private final AtomicInteger rounds = new AtomicInteger();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> running;

    WriteLoad(AcknowledgedWrites writes, List<StateNode> nodes) {
        this.writes = writes;
        serving.addAll(nodes);
        running = thread.scheduleWithFixedDelay(this::round, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    void add(StateNode node) {
        serving.add(node);
    }

    /** Returns when the node has answered its last request. */
    void drain(StateNode node) throws InterruptedException, ExecutionException {
        thread.submit(() -> serving.remove(node)).get();
    }

    /** Waits until each node has had some more requests. Throws what a request has thrown. */
    void awaitRequests() throws InterruptedException, ExecutionException {
        int enough = rounds.get() + 12 * serving.size();
        await().atMost(LONG_AWAIT_TIMEOUT).until(() -> running.isDone() || rounds.get() >= enough);
        if (running.isDone()) {
            running.get();
        }
    }

    private void round() {
        int round = rounds.get();
        StateNode node = serving.get(round % serving.size());
        String table = random.nextBoolean() ? MAP : StateNode.REMINDERS;
        List<String> keys =
                random.ints(5, 0, KEYS.size()).distinct().mapToObj(KEYS::get).toList();
        if (random.nextBoolean()) {
            writes.put(node, table, keys, "round " + round);
        } else {
            writes.remove(node, table, keys);
        }
        rounds.incrementAndGet();
    }

    /** Returns when the last request has been answered. */
    @Override
    public void close() {
        thread.shutdown();
        await().atMost(LONG_AWAIT_TIMEOUT).until(thread::isTerminated);
    }
}
