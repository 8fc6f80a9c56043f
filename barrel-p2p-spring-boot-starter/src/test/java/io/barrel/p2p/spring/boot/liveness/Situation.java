package io.barrel.p2p.spring.boot.liveness;

/** What a seed begins with, before the incidents that it draws. {@link Operator#install} plays it. */
enum Situation {
    ORDINARY,
    /** The search domain has a wildcard record, which answers for a service without pods. */
    WILDCARD_RECORD,
    /** Nodes advertise their addresses in another form than DNS gives them, as with IPv6 or host names. */
    OTHER_SPELLING,
    /** Two pods without probes start with the others, and count as ready at once. */
    WORKERS,
    /** The data is in the database, and the machine of all pods dies. */
    ALL_PODS_DIE,
    /** A rollout adds a database while the old pods crash, so the tables lack their data. */
    DATABASE_ADDED,
    /** Nobody serves until new pods behind blocked UDP have given up waiting. Then the old pods recover first. */
    OLD_PODS_RETURN,
    /** New pods have synchronized with each other when UDP to the old ones is let through. */
    UDP_OPENED,
    /** A large cluster has a fixed list of seed nodes. They all stop gracefully, and return. */
    ONE_SEED_NODE,
    TWO_SEED_NODES,
    THREE_SEED_NODES;

    /** The nearest setup in which it can happen. */
    Setup adapt(Setup drawn) {
        return switch (this) {
            case ORDINARY, WILDCARD_RECORD, OTHER_SPELLING, WORKERS -> drawn;
            case ALL_PODS_DIE -> drawn.asDeployment(drawn.maxSurge(), true);
            case DATABASE_ADDED, OLD_PODS_RETURN -> drawn.asDeployment(drawn.maxSurge(), false);
            case UDP_OPENED -> drawn.asDeployment(2, false);
            case ONE_SEED_NODE -> drawn.withSeedNodes(1);
            case TWO_SEED_NODES -> drawn.withSeedNodes(2);
            case THREE_SEED_NODES -> drawn.withSeedNodes(3);
        };
    }

    /** Whether incidents follow. Their repairs expect only pods as the setup describes them. */
    boolean allowsIncidents() {
        return this == ORDINARY || this == WILDCARD_RECORD || this == OTHER_SPELLING;
    }
}
