package io.barrel.p2p.spring.boot.internal.lifecycle;

/** A bean of the starter through which an application may use maps, reminders or jobs without injecting them. */
public interface ReplicatedStateUser {

    /** Whether the application does so. Any thread, once all singletons exist. */
    boolean usesState();

    /** Applies the node's current state. Called on the starting thread, before the runners and before readiness. */
    default void catchUp() {}
}
