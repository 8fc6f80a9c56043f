package io.barrel.p2p.sample.deploy;

import static io.barrel.testsupport.Timeouts.AWAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients of the application, as the service leads them: at each pod that is ready they ask for a price, which any pod
 * may answer, and post a message, which all ready pods must show.
 */
final class Clients implements AutoCloseable {

    private static final long PAUSE_MILLIS = 50;

    private final List<Container> ready = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final AtomicLong served = new AtomicLong();
    private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> rounds;

    Clients(Collection<Container> pods) {
        ready.addAll(pods);
        rounds = executor.scheduleWithFixedDelay(this::round, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Leads nobody to that pod any longer; what is under way there has ended when this returns. */
    synchronized void leave(Container pod) {
        ready.remove(pod);
    }

    /** That pod is ready. */
    synchronized void come(Container pod) {
        ready.add(pod);
    }

    private synchronized void round() {
        for (Container pod : ready) {
            try {
                ask(pod);
                post(pod, "message " + served.incrementAndGet());
            } catch (RuntimeException | AssertionError e) {
                failures.add(e.toString());
            }
        }
    }

    private void ask(Container pod) {
        int status = pod.status("/api/price");
        if (status != 200) {
            failures.add("a price: " + status + " " + pod.text("/api/price"));
        }
    }

    private void post(Container pod, String text) {
        int status = pod.post("/api/messages", "{\"text\":\"" + text + "\"}").statusCode();
        if (status != 202) {
            failures.add(text + ": " + status);
        }
        for (Container reader : ready) {
            await(text)
                    .pollInterval(Duration.ofMillis(10))
                    .atMost(AWAIT_TIMEOUT)
                    .until(() -> reader.text("/api/messages").contains('"' + text + '"'));
        }
    }

    /** How many were asked and posted. */
    long served() {
        return served.get();
    }

    /** What was not answered, or did not reach a pod. */
    List<String> failures() {
        return new ArrayList<>(failures);
    }

    @Override
    public void close() {
        rounds.cancel(true);
        executor.shutdownNow();
    }
}
