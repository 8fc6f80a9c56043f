package io.barrel.p2p.spring.boot.internal.jdbc;

import io.barrel.p2p.internal.base.problem.Problem;
import io.barrel.p2p.internal.base.problem.ProblemCode;
import io.barrel.p2p.internal.io.discovery.NodeRegistry.Finding;

/** Turns the findings of discovery into problems. */
final class RegistryProblems {

    private RegistryProblems() {}

    static Problem of(Finding finding, boolean leased) {
        String name = finding.peer().node().value();
        String node = name + " at " + finding.peer().address();
        String unreachable = node + " is running and uses this database, but is unreachable from this node. ";
        String open = "Open UDP port " + finding.peer().address().port()
                + " between the instances, and check that barrel.p2p.bind-address and barrel.p2p.advertise-address are"
                + " reachable from other hosts, which a loopback address is not. A node without barrel.p2p.cookie"
                + " listens on loopback only";
        return switch (finding.cause()) {
            case UNREACHABLE ->
                leased
                        ? ProblemCode.NODE_UNREACHABLE.warning(
                                name,
                                unreachable
                                        + "With barrel.p2p.jdbc.lease.always, jobs, reminders and maps work; messages and services do not, shards are not spread, and caches are cleared every 2 s.",
                                open + ", if you need those.")
                        : ProblemCode.NODE_UNREACHABLE.error(
                                name,
                                unreachable
                                        + "Messages and services do not reach it, and caches are cleared every 2 s. Only one side of"
                                        + " the network partition leads and runs jobs and reminders, or both with"
                                        + " barrel.p2p.claim.during-partition=availability.",
                                open + ". If there is no network between them, set barrel.p2p.jdbc.lease.always=true.");
            case COPIED_DATABASE ->
                ProblemCode.DATABASE_COPIED.warning(
                        name,
                        node + " uses another database, and one of the two is a copy of the other. The nodes exchange"
                                + " nothing, and each serves its own database.",
                        "If the database has moved, start the nodes of the new one with barrel.p2p.jdbc.moved=true."
                                + " Otherwise keep the other environment out of the seed nodes.");
            case UNVERIFIED ->
                ProblemCode.DATABASE_UNVERIFIED.error(
                        name,
                        "This node cannot join " + node
                                + ": one of them cannot use its database, so they may have different ones. If this"
                                + " node can use the store, it serves from the tables within a minute, and leaves the work without a lease or"
                                + " exactlyOnce to that node. What that node could not store is lost if it stops.",
                        "Restore that node's access to the database, or finish the rollout that replaces it. To take over its data, start the new"
                                + " nodes with barrel.p2p.jdbc.moved=true.");
            case OTHER_COOKIE ->
                ProblemCode.DATABASE_SHARED.error(
                        name,
                        node + " uses the same tables and cluster name with another cookie.",
                        "Give each application its own barrel.p2p.cluster-name, or all nodes the same"
                                + " barrel.p2p.cookie. Then restart the nodes that were refused.");
        };
    }
}
