package io.barrel.p2p.spring.boot.calls;

import io.barrel.p2p.messaging.RemoteErrorException;
import io.barrel.p2p.spring.boot.messaging.MemberReply;
import io.barrel.p2p.spring.boot.messaging.P2pTemplate;
import io.barrel.p2p.spring.boot.method.PayloadException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;

/**
 * Orders of an application, all the time: it calls the service, broadcasts, and queries all members. Counts what it
 * read, and keeps what went wrong.
 *
 * @param <O> an order, as the application's release knows it
 */
final class OrderTraffic<O> {

    private static final long PERIOD_MILLIS = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Faults that are recorded: the first ones show what is wrong. */
    private static final int SHOWN = 20;

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger read = new AtomicInteger();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private final P2pTemplate template;
    private final Class<O> type;
    private final IntFunction<O> orders;
    private final UnaryOperator<O> service;
    private final Predicate<O> right;
    private final Path record;
    private int number;

    /**
     * Nothing is ordered before the application is ready.
     *
     * @param orders makes the order of a number
     * @param service calls the service, which returns what it is given
     * @param right whether an order is what its sender wrote, as far as this release knows it
     * @param record gets a line for each incarnation of the application, and one for each fault
     */
    OrderTraffic(
            P2pTemplate template,
            Class<O> type,
            IntFunction<O> orders,
            UnaryOperator<O> service,
            Predicate<O> right,
            Path record) {
        this.template = template;
        this.type = type;
        this.orders = orders;
        this.service = service;
        this.right = right;
        this.record = record;
    }

    @EventListener(ApplicationReadyEvent.class)
    @SuppressWarnings("FutureReturnValueIgnored") // it ends with the clock
    void begin() {
        clock.scheduleAtFixedRate(this::next, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void next() {
        try {
            O order = orders.apply(number++);
            template.publish(Orders.NAME, order);
            read("the service's result", service.apply(order));
            template.requestAll(Orders.NAME, order, type, PATIENCE)
                    .toCompletableFuture()
                    .join()
                    .forEach(this::read);
        } catch (RuntimeException e) {
            faults.add(e.toString());
        }
    }

    /** That a member just comes or goes is no fault. */
    private void read(MemberReply<O> reply) {
        if (reply.value() != null) {
            read("the reply of " + reply.node(), reply.value());
        } else if (reply.failure() instanceof RemoteErrorException || reply.failure() instanceof PayloadException) {
            faults.add(reply.failure().toString());
        }
    }

    /** Takes an order of somebody else. */
    void read(String what, O order) {
        read.incrementAndGet();
        if (!right.test(order)) {
            faults.add(what + " is " + order);
        }
    }

    /** Before anything stops. */
    @EventListener(ContextClosedEvent.class)
    void end() throws IOException, InterruptedException {
        clock.shutdown();
        // An order is a call and then a request to all members, each with that timeout.
        if (!clock.awaitTermination(3 * PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
            faults.add("the last order takes too long");
        }
        Files.write(
                record,
                List.of(type.getEnclosingClass().getSimpleName() + " " + read + " " + faults.size()),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        Files.write(
                faultsOf(record),
                faults.stream().limit(SHOWN).toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Where the faults are described that a record counts. */
    static Path faultsOf(Path record) {
        return record.resolveSibling(record.getFileName() + ".faults");
    }
}
