package io.barrel.p2p.internal.client.shard;

import io.barrel.p2p.internal.base.concurrent.ApplicationCode;
import io.barrel.p2p.internal.base.memory.Throttle;
import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.state.claim.CallbackKind;
import io.barrel.p2p.shard.ShardListener;
import io.barrel.p2p.shard.ShardOptions;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Invokes the listener of one group, and logs calls that fail or time out. Each method has its own queue, so that
 * {@code lost} does not wait behind slow calls of {@code releasing}.
 *
 * <p>Any thread may call it, and the listener runs on {@code -shards} threads. The throttle of the log is its own lock,
 * and each queue guards itself.
 */
final class ShardListenerInvoker {

    /** The logger that the manual names. */
    private static final Logger log = LoggerFactory.getLogger("io.barrel.p2p.shard.OwnPartition");

    /** The same problem of a group is logged once in this time, and at debug level otherwise. */
    private static final long LOG_INTERVAL_MILLIS = 60_000;

    /** A method of {@link ShardListener}. */
    enum Method {
        ACQUIRED,
        RELEASING,
        LOST
    }

    private final String name;
    private final ShardOptions options;
    private final Claims claims;
    private final Map<Method, ListenerCallQueue> queues = new EnumMap<>(Method.class);
    private final Throttle<String> logged = new Throttle<>(LOG_INTERVAL_MILLIS, Integer.MAX_VALUE);
    private volatile boolean stopping;

    ShardListenerInvoker(String name, ShardOptions options, Claims claims) {
        this.name = name;
        this.options = options;
        this.claims = claims;
        for (Method method : Method.values()) {
            int threads = method == Method.ACQUIRED ? options.acquireThreads() : options.releaseThreads();
            queues.put(method, new ListenerCallQueue(threads, task -> claims.execute(CallbackKind.SHARDS, task)));
        }
    }

    long releaseMillis() {
        return options.releaseTimeout().toMillis();
    }

    ListenerCallQueue queue(Method method) {
        return Objects.requireNonNull(queues.get(method));
    }

    /** The node is about to stop. */
    void stopping() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    /** The node has started. */
    void restart() {
        stopping = false;
        synchronized (logged) {
            logged.clear();
        }
        queues.values().forEach(ListenerCallQueue::restart);
    }

    /** Calls a method of the listener. Returns false if it threw, which is logged. */
    boolean call(Method method, int partition, ApplicationCode.Action call) {
        return ApplicationCode.run(call, failure -> {
            String methodName = method.name().toLowerCase(Locale.ROOT);
            log.atLevel(shouldLog(methodName) ? Level.ERROR : Level.DEBUG)
                    .setCause(failure)
                    .addKeyValue("shards", name)
                    .addKeyValue("partition", partition)
                    .log(
                            "A listener to partition {} failed in {}, in the group {}. {}",
                            partition,
                            methodName,
                            name,
                            switch (method) {
                                case ACQUIRED -> "Nobody serves the partition until another attempt succeeds";
                                case RELEASING -> "The partition is reported as lost and handed over";
                                case LOST -> "Its work may overlap with that of the next owner";
                            });
        });
    }

    /** A call of {@code releasing} has outlasted its timeout. */
    void logTimeout(int partition) {
        log.atLevel(shouldLog("timeout") ? Level.WARN : Level.DEBUG)
                .addKeyValue("shards", name)
                .addKeyValue("partition", partition)
                .log(
                        "Releasing partition {} of the group {} did not end within the release timeout of {} ms. The"
                                + " partition is reported as lost and handed over, so two nodes may work on it. Make"
                                + " releasing faster, or raise ShardOptions.releaseTimeout",
                        partition,
                        name,
                        releaseMillis());
    }

    private boolean shouldLog(String problem) {
        long now = claims.now();
        synchronized (logged) {
            return logged.tryAcquire(problem, now);
        }
    }
}
