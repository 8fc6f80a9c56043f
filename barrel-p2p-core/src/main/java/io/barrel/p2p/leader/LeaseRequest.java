package io.barrel.p2p.leader;

import io.barrel.p2p.scope.Scope;
import java.time.Duration;

/** What a node asks of a {@link LeaseArbiter}. Immutable. */
public final class LeaseRequest {

    private final String name;
    private final Scope scope;
    private final String holder;
    private final Duration duration;

    /** Creates a request. Applications need this only to test an arbiter. */
    public LeaseRequest(String name, Scope scope, String holder, Duration duration) {
        this.name = name;
        this.scope = scope;
        this.holder = holder;
        this.duration = duration;
    }

    /** Kind and name, such as {@code election:rollup}, {@code job:invoices} or {@code lock:mail}; at most 200 bytes. */
    public String name() {
        return name;
    }

    /** The scope of the node that asks. */
    public Scope scope() {
        return scope;
    }

    /** The node's name and a suffix, which is new for each call of {@link LeaseArbiter#acquire}; at most 320 bytes. */
    public String holder() {
        return holder;
    }

    /** How long the lease is to last, at least a millisecond. */
    public Duration duration() {
        return duration;
    }

    @Override
    public String toString() {
        return "lease " + name + " for " + holder;
    }
}
