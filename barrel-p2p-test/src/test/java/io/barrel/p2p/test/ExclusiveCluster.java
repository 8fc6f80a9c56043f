package io.barrel.p2p.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseConfig;
import io.barrel.p2p.leader.LeaseRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Nodes in virtual time with an arbiter in memory, which each reaches over a connection a test can break or slow. */
final class ExclusiveCluster implements AutoCloseable {

    static final Duration LEASE = LeaseConfig.DEFAULT.duration();

    private static final Duration STEP = Duration.ofMillis(50);

    final InMemoryCluster nodes;
    private final List<Connection> connections = new ArrayList<>();
    private final Map<String, Row> rows = new HashMap<>();
    private final List<Delayed> delayed = new ArrayList<>();
    private Runnable invariant = () -> {};

    private record Row(String holder, long term, long expiresAt) {}

    private record Delayed(long at, Runnable task) {}

    ExclusiveCluster(int size, long seed) {
        this(size, seed, LEASE);
    }

    ExclusiveCluster(int size, long seed, Duration lease) {
        nodes = TestCluster.builder(size)
                .seed(seed)
                .configure((node, index) -> {
                    if (index == connections.size()) {
                        connections.add(new Connection());
                    }
                    node.with(LeaseConfig.builder()
                            .arbiter(connections.get(index))
                            .duration(lease)
                            .build());
                })
                .inMemory();
        nodes.awaitConnected();
    }

    Connection connection(TestNode node) {
        return connections.get(nodes.nodes().indexOf(node));
    }

    List<Connection> connections() {
        return connections;
    }

    /** Checks this after each step of time. */
    void always(Runnable check) {
        invariant = check;
    }

    /** Whether the arbiter counts a node as the holder now. */
    boolean isHolder(String lease, TestNode node) {
        Row row = rows.get(lease);
        return row != null && row.expiresAt() > now() && row.holder().startsWith(node.name() + "/");
    }

    /** As a restore of an empty backup. */
    void forgetLeases() {
        rows.clear();
    }

    /** As if a node with a clock that was ahead had held the lease. */
    void recordTerm(String lease, long term) {
        rows.put(lease, new Row("", term, 0));
    }

    private long now() {
        return nodes.now().toMillis();
    }

    void advance(Duration time) {
        long end = now() + time.toMillis();
        while (now() < end) {
            step();
        }
    }

    void await(BooleanSupplier condition, Duration atMost) {
        long end = now() + atMost.toMillis();
        while (!condition.getAsBoolean()) {
            assertThat(now())
                    .as("time until the condition holds, seed %d", nodes.seed())
                    .isLessThan(end);
            step();
        }
    }

    private void step() {
        nodes.advance(STEP);
        List<Delayed> due = delayed.stream().filter(task -> task.at() <= now()).toList();
        delayed.removeAll(due);
        due.forEach(task -> task.task().run());
        invariant.run();
    }

    @Override
    public void close() {
        nodes.close();
    }

    /** The way of one node to the arbiter. */
    final class Connection implements LeaseArbiter {

        boolean down;

        /** Calls for these leases are never answered. */
        Set<String> hanging = Set.of();

        /** How long each request, and each reply, is under way. */
        LongSupplier delayMillis = () -> 0;

        int calls;

        void repair() {
            down = false;
            hanging = Set.of();
            delayMillis = () -> 0;
        }

        @Override
        public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
            return call(request, row -> {
                if (row.expiresAt() > now()) {
                    return OptionalLong.empty();
                }
                long term = Math.max(minimumTerm, row.term() + 1);
                put(request, term, now() + request.duration().toMillis());
                return OptionalLong.of(term);
            });
        }

        @Override
        public CompletionStage<Boolean> renew(LeaseRequest request) {
            return call(request, row -> {
                boolean held = row.holder().equals(request.holder()) && row.expiresAt() > now();
                if (held) {
                    put(request, row.term(), now() + request.duration().toMillis());
                }
                return held;
            });
        }

        @Override
        public CompletionStage<Void> release(LeaseRequest request) {
            return call(request, row -> {
                        if (row.holder().equals(request.holder())) {
                            put(request, row.term(), 0);
                        }
                        return true;
                    })
                    .thenAccept(done -> {});
        }

        private void put(LeaseRequest request, long term, long expiresAt) {
            rows.put(request.name(), new Row(request.holder(), term, expiresAt));
        }

        private <T> CompletionStage<T> call(LeaseRequest request, Function<Row, T> statement) {
            calls++;
            if (down) {
                throw new IllegalStateException("the arbiter is down");
            }
            CompletableFuture<T> reply = new CompletableFuture<>();
            if (!hanging.contains(request.name())) {
                send(() -> {
                    T result = statement.apply(rows.getOrDefault(request.name(), new Row("", 0, 0)));
                    send(() -> reply.complete(result));
                });
            }
            return reply;
        }

        private void send(Runnable arrival) {
            long delay = delayMillis.getAsLong();
            if (delay == 0) {
                arrival.run();
            } else {
                delayed.add(new Delayed(now() + delay, arrival));
            }
        }
    }
}
