package io.barrel.p2p.internal.client.keyed;

import io.barrel.p2p.internal.base.error.NotRunning;
import io.barrel.p2p.internal.client.Claims;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What locks and buckets by key use of their node.
 *
 * @param running empty while the node does not run
 * @param random any thread may call it
 * @param maxClockSkew how far the clock of another node may be ahead
 */
public record KeyedServices(
        Supplier<Optional<? extends KeyedPort>> running,
        Claims claims,
        LongSupplier random,
        Duration maxClockSkew,
        NotRunning notRunning) {}
