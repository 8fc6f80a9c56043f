package io.barrel.p2p.internal.client.lease;

import io.barrel.p2p.internal.base.problem.Problems;
import io.barrel.p2p.internal.client.Capability;
import io.barrel.p2p.internal.protocol.replica.StateNotice;
import io.barrel.p2p.internal.state.claim.Confirmations;
import io.barrel.p2p.internal.state.claim.WorkGate;
import io.barrel.p2p.scope.Scope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Has a {@link ScopeLease} from the moment at which a running node has work that needs one. The loop creates it, and
 * any thread reads the volatile field.
 */
public final class ScopeLeaseClient implements Capability {

    /** How long a stop waits for {@link #release}: confirmations that are not returned have expired by then. */
    public static final Duration RELEASE_TIMEOUT = Duration.ofMillis(Confirmations.MILLIS + 1_000);

    private final Leases leases;
    private final Scope scope;
    private final Supplier<Optional<? extends LeasePort>> running;
    private volatile @Nullable ScopeLease lease;
    private volatile boolean leaving;

    /** Creates a client without a lease. */
    public ScopeLeaseClient(Leases leases, Scope scope, Supplier<Optional<? extends LeasePort>> running) {
        this.leases = leases;
        this.scope = scope;
        this.running = running;
    }

    @Override
    public void registerChecks(Problems problems) {
        problems.check(() -> Optional.ofNullable(lease).map(ScopeLease::problem).stream());
    }

    @Override
    public void onNotice(StateNotice notice) {
        if (notice instanceof WorkGate.Changed) {
            ScopeLease current = lease;
            if (current != null) {
                current.wake();
            } else if (!leaving) {
                running.get().ifPresent(this::begin);
            }
        }
    }

    private void begin(LeasePort node) {
        ScopeLease begun = new ScopeLease(leases, node, scope);
        lease = begun;
        begun.tick();
    }

    /** Releases the lease at a graceful stop. Completes when that is done, or the database has not answered. */
    public CompletableFuture<Void> release() {
        leaving = true;
        ScopeLease current = lease;
        return current == null ? CompletableFuture.completedFuture(null) : current.release();
    }

    @Override
    public void onStopped() {
        Optional.ofNullable(lease).ifPresent(ScopeLease::onStopped);
        lease = null;
        leaving = false;
    }
}
