package io.barrel.p2p.spring.boot.shedlock;

import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.absent;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.await;
import static io.barrel.p2p.spring.boot.internal.endpoint.NodeCalls.whileRunning;

import io.barrel.p2p.BarrelP2p;
import io.barrel.p2p.internal.client.lock.Lease.Result;
import io.barrel.p2p.internal.client.lock.LockStatus;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointContributor;
import io.barrel.p2p.spring.boot.internal.endpoint.EndpointOperations;
import io.barrel.p2p.spring.boot.internal.endpoint.OperationAudit;
import io.barrel.p2p.spring.boot.internal.endpoint.P2pOperationException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** Shows the locks that are held, and lets operators free one, as they would by editing a row of ShedLock's table. */
@RegisterReflectionForBinding(LockContributor.LocksDescriptor.class)
final class LockContributor implements EndpointContributor {

    private static final int MAX_SHOWN = 1_000;

    private final BarrelP2p node;
    private final OperationAudit audit;

    record LocksDescriptor(List<Held> locks, int total) implements OperationResponseBody {}

    record Held(String lock, String holder, Instant until, boolean released) {}

    LockContributor(BarrelP2p node, OperationAudit audit) {
        this.node = node;
        this.audit = audit;
    }

    @Override
    public void contribute(EndpointOperations endpoint) {
        endpoint.section("locks", this::held);
        endpoint.removal("locks/{lock}", "freeLock", this::free);
    }

    private LocksDescriptor held() {
        List<LockStatus> held = await(node.shedLocks().held());
        return new LocksDescriptor(
                held.stream()
                        .limit(MAX_SHOWN)
                        .map(lock -> new Held(lock.name(), lock.holder().value(), lock.until(), lock.released()))
                        .toList(),
                held.size());
    }

    private void free(String name) {
        Result result = whileRunning(node, () -> await(node.shedLocks().free(name)));
        String shown = P2pOperationException.sanitize(name);
        if (result == Result.REFUSED) {
            throw absent(node, "unknown_lock", "No lock '" + shown + "' is held. GET locks lists the held locks.");
        }
        if (result == Result.UNDECIDED) {
            throw P2pOperationException.unavailable("timeout", "No node has decided on lock '" + shown + "' in time.");
        }
        audit.record("P2P_LOCK_FREED", Map.of("lock", name));
    }
}
