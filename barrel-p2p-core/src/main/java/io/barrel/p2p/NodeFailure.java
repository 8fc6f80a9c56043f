package io.barrel.p2p;

import io.barrel.p2p.error.NodeStartException;
import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.base.error.LinkageProblem;
import io.barrel.p2p.internal.base.error.ProcessLimit;
import java.time.Instant;

/**
 * An unexpected error in the node's own work, or the deletion of its data directory, because of which the node has
 * stopped or is stopping. Immutable.
 */
public final class NodeFailure {

    private final Throwable cause;
    private final Instant time;
    private final boolean permanent;

    /**
     * Not API.
     *
     * @hidden
     */
    @InternalApi
    public NodeFailure(Throwable cause, Instant time, boolean permanent) {
        this.cause = cause;
        this.time = time;
        this.permanent = permanent;
    }

    /** The exception or error that stopped the node; if the restart failed, the one that the restart threw. */
    public Throwable cause() {
        return cause;
    }

    /** When it was thrown, by the clock of the system. */
    public Instant time() {
        return time;
    }

    /** Whether the node stays stopped. If not, it is restarting automatically. */
    public boolean isPermanent() {
        return permanent;
    }

    /** What happened, in sentences. For a {@link LinkageError} they name the jars involved, where known. */
    public String problem() {
        if (cause instanceof NodeStartException explained) {
            return String.valueOf(explained.getMessage());
        }
        return LinkageProblem.in(cause).map(LinkageProblem::problem).orElseGet(() -> cause + ".");
    }

    /** What to do, in sentences. */
    public String remedy() {
        if (cause instanceof NodeStartException explained) {
            return explained.remedy();
        }
        return ProcessLimit.remedy(cause)
                .map(remedy -> permanent ? remedy + " Then restart the process." : remedy)
                .or(() -> LinkageProblem.in(cause).map(LinkageProblem::remedy))
                .orElseGet(this::generalRemedy);
    }

    private String generalRemedy() {
        if (cause instanceof OutOfMemoryError) {
            return permanent ? "Restart the process with more memory." : "Give the process more memory.";
        }
        return (permanent ? "Restart the process. " : "")
                + "If the stack trace in the log shows no cause outside Barrel P2P, please report it.";
    }

    @Override
    public String toString() {
        return problem() + " " + remedy();
    }
}
