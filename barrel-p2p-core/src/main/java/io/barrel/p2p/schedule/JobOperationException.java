package io.barrel.p2p.schedule;

import io.barrel.p2p.internal.base.InternalApi;
import io.barrel.p2p.internal.protocol.replica.CommandResult;

/** A job or a run could not be started, interrupted, paused, resumed or deleted. Nothing has changed. */
public final class JobOperationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Why an operation was refused. Later releases may add constants. */
    public enum Reason {
        /** The cluster has no job of that name. */
        UNKNOWN_JOB("the cluster has no such job"),
        /** This node may not have the current state. */
        NOT_SYNCHRONIZED("this node is not synchronized; ask another node, or try again later"),
        /** No node has the job. */
        NO_NODE("no node has the job"),
        /** A run is in progress. */
        RUNNING("it is running at the moment"),
        /** No run is in progress. */
        NOT_RUNNING("it is not running at the moment"),
        /** A node has the job. */
        DECLARED("a node has the job; remove it from the code first, or pause it");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        /**
         * Not API.
         *
         * @hidden
         */
        @InternalApi
        public CommandResult answer() {
            return CommandResult.refused(text);
        }
    }

    private JobOperationException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /**
     * Throws if an operation was not carried out.
     *
     * @param what the operation, as it follows "Cannot"
     * @hidden
     */
    @InternalApi
    public static void check(CommandResult answer, String what) {
        if (answer.outcome() == CommandResult.Outcome.DONE) {
            return;
        }
        String message = "Cannot " + what + ": " + answer.detail();
        for (Reason reason : Reason.values()) {
            if (reason.answer().equals(answer)) {
                throw new JobOperationException(reason, message);
            }
        }
        throw new IllegalStateException(message);
    }

    /** Why it was refused. */
    public Reason reason() {
        return reason;
    }
}
