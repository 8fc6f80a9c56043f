package com.example;

import com.example.till.Orders;
import com.example.till.Orders.ServedBy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Several threads that call the orders again and again, and count who answered. Their pauses leave the processors to
 * the applications that start meanwhile.
 */
final class Load implements AutoCloseable {

    private static final long PAUSE_MILLIS = 10;

    private final Orders orders;
    private final Map<ServedBy, Long> served = new ConcurrentHashMap<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService threads;

    Load(Orders orders, int threadCount) {
        this.orders = orders;
        this.threads = Executors.newScheduledThreadPool(threadCount);
        for (int i = 0; i < threadCount; i++) {
            threads.scheduleWithFixedDelay(this::call, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void call() {
        try {
            served.merge(orders.get("lb://orders/served-by"), 1L, Long::sum);
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    long servedBy(long pid) {
        return served.entrySet().stream()
                .filter(entry -> entry.getKey().pid() == pid)
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    List<Throwable> failures() {
        return failures;
    }

    /** How many requests each process of each node answered. */
    Map<ServedBy, Long> served() {
        return served;
    }

    long requests() {
        return failures.size()
                + served.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Ends when the last call has been answered. */
    @Override
    public void close() throws InterruptedException {
        threads.shutdown();
        if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
            throw new AssertionError("a call has no end");
        }
    }
}
