package io.barrel.p2p.replacement;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Clients behind a load balancer that sends requests to a replica until it refuses them. Each client has names of its
 * own and one request at a time, so the order of the changes of a name is known.
 */
final class Clients implements AutoCloseable {

    /** Requests of these clients work for a second before they write, so that a replica has one open when it stops. */
    private static final int SLOW = 3;

    private static final int ALL = SLOW + 2;
    private static final long PAUSE_MILLIS = 50;

    private final Acknowledgements record;
    private final int keys;
    private final int reminders;
    private final List<Replica> replicas = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(ALL);
    private final List<Future<?>> running = new ArrayList<>();
    private final ReadWriteLock pause = new ReentrantReadWriteLock(true);
    private final AtomicInteger values = new AtomicInteger();
    private final AtomicInteger whileDraining = new AtomicInteger();

    Clients(Acknowledgements record, int keys, int reminders) {
        this.record = record;
        this.keys = keys;
        this.reminders = reminders;
    }

    void start() {
        for (int number = 0; number < ALL; number++) {
            running.add(threads.scheduleWithFixedDelay(new Client(number), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS));
        }
    }

    void add(Replica replica) {
        replicas.add(replica);
    }

    void remove(Replica replica) {
        replicas.remove(replica);
    }

    /** No request is open while this lock is held. */
    Lock pause() {
        return pause.writeLock();
    }

    /** How many changes were acknowledged by a replica that had got SIGTERM. */
    int acknowledgedWhileDraining() {
        return whileDraining.get();
    }

    /** Throws what has ended a client. */
    void requireRunning() throws ExecutionException, InterruptedException {
        for (Future<?> client : running) {
            if (client.isDone()) {
                client.get();
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }

    private final class Client implements Runnable {

        private final int number;
        private final Random random;
        private String name;

        Client(int number) {
            this.number = number;
            this.random = new Random(number);
            this.name = "k" + number;
        }

        @Override
        public void run() {
            pause.readLock().lock();
            try {
                request();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                pause.readLock().unlock();
            }
        }

        private void request() throws InterruptedException {
            List<Replica> now = List.copyOf(replicas);
            boolean slow = number < SLOW;
            // The slow ones stay with the oldest replicas, which are stopped next.
            Replica replica = now.get(slow ? number % now.size() : random.nextInt(now.size()));
            // Every fourth request changes what the one before has changed, often on another replica.
            if (random.nextInt(4) > 0) {
                name = random.nextBoolean() ? "k" + own(keys) : "r" + own(reminders);
            }
            String value = random.nextBoolean() ? "" : "v" + values.incrementAndGet();
            if (!send(replica, value, slow ? Duration.ofSeconds(1) : Duration.ZERO)) {
                record.unanswered(name, value);
                return;
            }
            record.acknowledged(name, value);
            if (replica.isTerminated()) {
                whileDraining.incrementAndGet();
            }
        }

        private boolean send(Replica replica, String value, Duration after) throws InterruptedException {
            try {
                return replica.change(name + "=" + value, after);
            } catch (IOException e) {
                if (!replica.isTerminated()) {
                    throw new IllegalStateException("a replica that is ready does not answer", e);
                }
                remove(replica);
                return false;
            }
        }

        /** A number of this client. One in eleven is beyond those that were there at first. */
        private int own(int initial) {
            return random.nextInt((initial + initial / 10) / ALL) * ALL + number;
        }
    }
}
