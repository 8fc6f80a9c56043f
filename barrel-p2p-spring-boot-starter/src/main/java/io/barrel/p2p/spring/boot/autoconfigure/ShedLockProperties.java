package io.barrel.p2p.spring.boot.autoconfigure;

import io.barrel.p2p.leader.Guarantee;
import io.barrel.p2p.spring.boot.internal.support.P2pProperties;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * ShedLock's locks.
 *
 * @param guarantee What a ShedLock lock guarantees. With best-effort, both sides of a network partition can hold it.
 *     With exclusive, a lease in the database prevents that. If not set, locks are exclusive with the database, unless
 *     claim.during-partition is availability.
 */
@ConfigurationProperties(P2pProperties.PREFIX + ".shedlock")
public record ShedLockProperties(@Nullable Guarantee guarantee) {}
