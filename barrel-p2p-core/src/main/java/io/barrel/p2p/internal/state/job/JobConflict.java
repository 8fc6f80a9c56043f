package io.barrel.p2p.internal.state.job;

import io.barrel.p2p.internal.state.task.TaskDefinition;
import io.barrel.p2p.wire.NodeId;
import java.util.List;

/**
 * A job that other nodes go on defining differently from this node. Immutable.
 *
 * @param local the definition of this node
 * @param applied the definition by which the job runs
 * @param nodes the nodes that run it
 */
public record JobConflict(String job, TaskDefinition local, TaskDefinition applied, List<NodeId> nodes) {}
