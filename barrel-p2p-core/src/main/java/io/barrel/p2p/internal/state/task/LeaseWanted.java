package io.barrel.p2p.internal.state.task;

import io.barrel.p2p.internal.protocol.replica.StateNotice;

/** Whether this node needs the lease of a job's or a topic's group. A run in progress keeps the lease until it ends. */
public record LeaseWanted(String group, boolean wanted) implements StateNotice {}
