package io.barrel.p2p.test;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.scope.Scope;
import io.barrel.testsupport.database.MemoryDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** The table of leases of a {@link MemoryDatabase}. */
final class MemoryLeases {

    private final MemoryDatabase database;
    private final List<Row> rows = new ArrayList<>();
    int calls;

    private record Row(String name, Scope scope, String holder, long term, long expiresAt) {}

    MemoryLeases(MemoryDatabase database) {
        this.database = database;
    }

    /** Whether a node holds a lease of that name. */
    boolean isHolder(String lease, TestNode node) {
        return held(lease).anyMatch(row -> row.holder().startsWith(node.name() + "/"));
    }

    private Stream<Row> held(String lease) {
        return rows.stream().filter(row -> row.name().equals(lease) && row.expiresAt() > now());
    }

    private long now() {
        return database.wallMillis.getAsLong();
    }

    /** The arbiter as the node with that index reaches it. */
    LeaseArbiter of(int node) {
        return new LeaseArbiter() {
            @Override
            public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
                connect(node);
                return completedFuture(grant(request, minimumTerm));
            }

            @Override
            public CompletionStage<Boolean> renew(LeaseRequest request) {
                connect(node);
                return completedFuture(expireIn(request, request.duration()));
            }

            @Override
            public CompletionStage<Void> release(LeaseRequest request) {
                connect(node);
                expireIn(request, Duration.ZERO);
                return completedFuture(null);
            }
        };
    }

    private void connect(int node) {
        calls++;
        if (database.unreachable.test(node)) {
            throw new IllegalStateException("Connection refused");
        }
    }

    private OptionalLong grant(LeaseRequest request, long minimumTerm) {
        if (held(request.name()).anyMatch(row -> row.scope().shares(request.scope()))) {
            return OptionalLong.empty();
        }
        List<Row> earlier = rows.stream()
                .filter(row -> row.name().equals(request.name()) && row.scope().shares(request.scope()))
                .toList();
        long term = earlier.stream().mapToLong(row -> row.term() + 1).reduce(minimumTerm, Math::max);
        rows.removeAll(earlier);
        rows.add(new Row(
                request.name(),
                request.scope(),
                request.holder(),
                term,
                now() + request.duration().toMillis()));
        return OptionalLong.of(term);
    }

    private boolean expireIn(LeaseRequest request, Duration time) {
        Row held = held(request.name())
                .filter(row -> row.holder().equals(request.holder()))
                .findFirst()
                .orElse(null);
        if (held != null) {
            rows.set(
                    rows.indexOf(held),
                    new Row(held.name(), held.scope(), held.holder(), held.term(), now() + time.toMillis()));
        }
        return held != null;
    }
}
