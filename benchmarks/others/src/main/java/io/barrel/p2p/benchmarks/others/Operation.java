package io.barrel.p2p.benchmarks.others;

import java.util.List;

/** What {@link Paced} measures. Process 0 sends. */
enum Operation {
    CALL("Call"),
    EVICTION("Eviction"),
    BROADCAST("Broadcast"),
    WRITE("Map write");

    private final String title;

    Operation(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** The processes that must see it. A call is seen by the callee, and then its reply by the caller. */
    List<Child> receivers(List<Child> processes) {
        return this == CALL ? processes.subList(0, 2) : processes.subList(1, 3);
    }

    /** The processes whose CPU time counts. */
    List<Child> involved(List<Child> processes) {
        return this == CALL ? receivers(processes) : processes;
    }
}
