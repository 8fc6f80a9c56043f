package io.barrel.testsupport;

import java.time.Duration;

/** How long a test waits, in real time, before it fails. These are bounds for a busy machine, not requirements. */
public final class Timeouts {

    /** For an event, a reply or a condition. */
    public static final Duration AWAIT_TIMEOUT = Duration.ofSeconds(30);

    /** For a heavy load, a failover or a cluster of processes. */
    public static final Duration LONG_AWAIT_TIMEOUT = Duration.ofMinutes(2);

    /** For the start or the end of a process that shares the machine with many others. */
    public static final Duration PROCESS_TIMEOUT = Duration.ofMinutes(5);

    private Timeouts() {}
}
