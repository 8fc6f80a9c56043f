package io.barrel.p2p.internal.runtime.engine;

import io.barrel.p2p.replica.PartConfig;

/** The heap of which a node takes its shares, in place of the JVM's: simulations run nodes with small heaps. */
public record HeapSize(long bytes) implements PartConfig {}
