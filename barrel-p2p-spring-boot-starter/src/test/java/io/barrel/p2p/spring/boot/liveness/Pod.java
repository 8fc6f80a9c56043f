package io.barrel.p2p.spring.boot.liveness;

import io.barrel.p2p.test.internal.memory.MemoryHost;
import io.barrel.p2p.test.internal.memory.MemoryStore;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The state of a pod, which the {@link Kubelet} changes. Times are virtual milliseconds. */
final class Pod {

    static final long NEVER = Long.MAX_VALUE;

    final String name;
    final Template template;
    final MemoryHost host;
    final Volume volume;

    /** The process in its container; null if none runs. */
    @Nullable
    Instance instance;

    long startsAt = NEVER;
    long backoff;

    /** The result of its readiness probes, and since when it holds. */
    boolean ready;

    long readySince;
    int failedProbes;

    /** When it gets SIGTERM, once it is deleted. */
    long stopsAt = NEVER;

    boolean paused;
    boolean hasProbe = true;

    /** When its machine died. */
    long diedAt = NEVER;

    /** Whether its controller no longer counts it, although the services select it. */
    boolean orphaned;

    /** A data directory, and the store in it. */
    record Volume(Path directory, MemoryStore store) {}

    Pod(String name, Template template, MemoryHost host, Volume volume) {
        this.name = name;
        this.template = template;
        this.host = host;
        this.volume = volume;
    }

    boolean isTerminating() {
        return stopsAt != NEVER;
    }

    /** Whether the service of ready pods lists it. */
    boolean isServing() {
        return ready && !isTerminating();
    }

    boolean isManaged() {
        return !orphaned && !isTerminating();
    }

    @Override
    public String toString() {
        return name;
    }
}
