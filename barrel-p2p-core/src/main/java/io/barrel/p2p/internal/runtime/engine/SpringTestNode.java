package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.replica.PartConfig;

/**
 * Marks the node of a Spring test. It is exempt from the start rule, and outlives its data directory. Without a secret,
 * it stays on loopback whatever the settings say, instead of failing its start.
 */
public enum SpringTestNode implements PartConfig {
    INSTANCE
}
