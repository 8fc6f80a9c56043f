package io.barrel.p2p.test;

/**
 * How much has happened in simulated deployments, and how often an excuse applied.
 *
 * @param acknowledged changes
 * @param fired reminders
 * @param destroyed acknowledged changes whose disks were all destroyed or set aside
 * @param cameBack removed keys that came back with a copy that was apart for longer than the retention
 * @param setAside entries that a node set aside after a downtime longer than the retention
 * @param inputs of all nodes
 */
record DeploymentCounts(long acknowledged, long fired, long destroyed, long cameBack, long setAside, long inputs) {

    static final DeploymentCounts NONE = new DeploymentCounts(0, 0, 0, 0, 0, 0);

    DeploymentCounts plus(DeploymentCounts other) {
        return new DeploymentCounts(
                acknowledged + other.acknowledged,
                fired + other.fired,
                destroyed + other.destroyed,
                cameBack + other.cameBack,
                setAside + other.setAside,
                inputs + other.inputs);
    }
}
