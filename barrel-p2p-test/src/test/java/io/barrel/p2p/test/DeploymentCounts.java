package io.barrel.p2p.test;

import java.util.EnumMap;
import java.util.Map;

/**
 * How much has happened in simulated deployments.
 *
 * @param acknowledged changes
 * @param fired reminders
 * @param returned removed entries with which a node returned after their retention
 * @param inputs of all nodes
 * @param exemptions how many changes or entries needed each
 */
record DeploymentCounts(long acknowledged, long fired, long returned, long inputs, Map<Exemption, Integer> exemptions) {

    static final DeploymentCounts NONE = new DeploymentCounts(0, 0, 0, 0, Map.of());

    DeploymentCounts plus(DeploymentCounts other) {
        Map<Exemption, Integer> sums = new EnumMap<>(Exemption.class);
        sums.putAll(exemptions);
        other.exemptions.forEach((exemption, count) -> sums.merge(exemption, count, Integer::sum));
        return new DeploymentCounts(
                acknowledged + other.acknowledged,
                fired + other.fired,
                returned + other.returned,
                inputs + other.inputs,
                sums);
    }
}
