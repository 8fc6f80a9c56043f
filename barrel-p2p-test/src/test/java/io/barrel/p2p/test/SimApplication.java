package io.barrel.p2p.test;

import io.barrel.p2p.internal.client.Claims;
import io.barrel.p2p.internal.protocol.replica.ReplicatedState;
import io.barrel.p2p.internal.state.claim.ClaimPort;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The application of a simulated node, from one start of that node to its end. Its threads take virtual time. */
abstract class SimApplication implements ClaimPort {

    final int node;
    final int incarnation;
    final Claims claims;
    private final SimCluster cluster;

    SimApplication(SimCluster cluster, int node) {
        this.cluster = cluster;
        this.node = node;
        this.incarnation = cluster.protocols().incarnation(node);
        this.claims = new Claims(() -> Optional.of(this));
        claims.runEachOn(kind -> this::soon);
    }

    /** Whether its node still runs. */
    final boolean isAlive() {
        return cluster.isUp(node) && incarnation == cluster.protocols().incarnation(node);
    }

    /** Another thread runs it. */
    final void soon(Runnable task) {
        cluster.protocols().later(node, incarnation, Duration.ofMillis(1), task);
    }

    @Override
    public final <P extends ReplicatedState> P state(String name, Class<P> type) {
        return cluster.protocols().machine(node).state(name, type);
    }

    @Override
    public final Runnable schedule(long delayMillis, Runnable task) {
        AtomicBoolean cancelled = new AtomicBoolean();
        cluster.protocols().later(node, incarnation, Duration.ofMillis(delayMillis), () -> {
            if (!cancelled.get()) {
                task.run();
            }
        });
        return () -> cancelled.set(true);
    }

    @Override
    public final long now() {
        return cluster.protocols().now(node);
    }

    @Override
    public final long wallMillis() {
        long wall = cluster.protocols().wallMillis(node);
        return isAlive() ? wall - cluster.protocols().machine(node).clock().deviation(wall, now()) : wall;
    }

    @Override
    public final boolean isTimeInDoubt() {
        return isAlive() && cluster.protocols().machine(node).clock().isTimeInDoubt(now());
    }
}
