package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.leader.LeaseArbiter;
import io.barrel.p2p.leader.LeaseRequest;
import io.barrel.p2p.test.internal.memory.VirtualTime;
import io.barrel.testsupport.database.MemoryDatabase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The application's database: the tables of store and registry, the leases, and a password that may change. */
final class Database {

    private static final Lease FREE = new Lease("", 0, 0);

    final MemoryDatabase tables = new MemoryDatabase();

    private final VirtualTime time;
    private final Map<String, Lease> leases = new HashMap<>();

    /** The password of each client, by its index. */
    private final List<Integer> clients = new ArrayList<>();

    /** The version of the password that is valid. */
    int password;

    boolean down;
    boolean registryFailing;

    private record Lease(String holder, long term, long expiresAt) {}

    Database(VirtualTime time) {
        this.time = time;
        tables.wallMillis = time.clock()::millis;
        tables.unreachable = client -> !accepts(clients.get(client));
        tables.registryFails = client -> registryFailing;
    }

    boolean accepts(int clientPassword) {
        return !down && clientPassword == password;
    }

    /** Returns the index of a new client with that version of the password. */
    int addClient(int clientPassword) {
        clients.add(clientPassword);
        return clients.size() - 1;
    }

    /** The leases as one client sees them. It gets none while its cluster refuses it. */
    LeaseArbiter arbiter(int client, BooleanSupplier isRefused) {
        return new LeaseArbiter() {
            @Override
            public CompletionStage<OptionalLong> acquire(LeaseRequest request, long minimumTerm) {
                return execute(
                        request,
                        lease -> isRefused.getAsBoolean() || lease.expiresAt() > time.now()
                                ? OptionalLong.empty()
                                : OptionalLong.of(grant(request, Math.max(minimumTerm, lease.term() + 1))));
            }

            @Override
            public CompletionStage<Boolean> renew(LeaseRequest request) {
                return execute(request, lease -> {
                    if (lease.expiresAt() <= time.now() || !lease.holder().equals(request.holder())) {
                        return false;
                    }
                    grant(request, lease.term());
                    return true;
                });
            }

            @Override
            public CompletionStage<Void> release(LeaseRequest request) {
                return execute(
                                request,
                                lease -> lease.holder().equals(request.holder())
                                        && leases.replace(request.name(), lease, new Lease("", lease.term(), 0)))
                        .thenRun(() -> {});
            }

            private <T> CompletionStage<T> execute(LeaseRequest request, Function<Lease, T> statement) {
                return tables.unreachable.test(client)
                        ? CompletableFuture.failedFuture(new IllegalStateException("Connection refused"))
                        : CompletableFuture.completedFuture(statement.apply(leases.getOrDefault(request.name(), FREE)));
            }
        };
    }

    private long grant(LeaseRequest request, long term) {
        leases.put(
                request.name(),
                new Lease(
                        request.holder(), term, time.now() + request.duration().toMillis()));
        return term;
    }
}
