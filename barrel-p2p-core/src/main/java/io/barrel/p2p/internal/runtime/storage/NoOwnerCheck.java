package io.barrel.p2p.internal.runtime.storage;

import io.barrel.p2p.replica.PartConfig;

/** Lets a node use stored data of any owner, and record none. For a Spring test whose cluster name is generated. */
public enum NoOwnerCheck implements PartConfig {
    INSTANCE
}
