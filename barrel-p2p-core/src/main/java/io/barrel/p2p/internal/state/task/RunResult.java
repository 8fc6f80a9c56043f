package io.barrel.p2p.internal.state.task;

/**
 * How a run ended.
 *
 * @param error the error; empty if the run did not fail
 * @param payloadRefused whether it failed because this node cannot read the payload, which another node may
 */
public record RunResult(Kind kind, String error, boolean payloadRefused) {

    /** The run succeeded. */
    public static final RunResult DONE = new RunResult(Kind.DONE, "");

    /**
     * The run was interrupted or never began, because this node stops, is too busy or has lost the lease. It does not
     * count as an attempt.
     */
    public static final RunResult REQUEUED = new RunResult(Kind.REQUEUED, "");

    /** The run failed before entering application code. It does not count either, and is repeated after a backoff. */
    public static final RunResult NOT_STARTED = new RunResult(Kind.REQUEUED, "it could not start");

    private static final int MAX_ERROR_LENGTH = 500;
    private static final int MAX_DEPTH = 20;
    private static final String CAUSED_BY = "; caused by ";

    /** The kind of result; its word is the tag of the meter. */
    public enum Kind {
        DONE("ok"),
        FAILED("failed"),
        REQUEUED("interrupted");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    public RunResult(Kind kind, String error) {
        this(kind, error, false);
    }

    public static RunResult failed(String error) {
        return new RunResult(Kind.FAILED, error);
    }

    /** A printable failure, with those of its causes that its text does not quote already. */
    public static RunResult failed(Throwable failure) {
        StringBuilder error = new StringBuilder(text(failure));
        Throwable cause = failure.getCause();
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            String text = text(cause);
            if (!error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)).contains(text)) {
                error.append(CAUSED_BY).append(text);
            }
            cause = cause.getCause();
        }
        return failed(shorten(error.toString(), MAX_ERROR_LENGTH));
    }

    /** The same failure, of a run that could not read its payload. */
    public RunResult withPayloadRefused() {
        return new RunResult(kind, error, true);
    }

    /** Cuts an error to that many characters and an ellipsis. Its root cause keeps up to half of them. */
    public static String shorten(String error, int length) {
        if (error.length() <= length) {
            return error;
        }
        int root = error.lastIndexOf(CAUSED_BY);
        if (root < length / 2) {
            return error.substring(0, length) + "…";
        }
        String end = shorten(error.substring(root), length / 2);
        return error.substring(0, length - end.length()) + "…" + end;
    }

    private static String text(Throwable failure) {
        String text = failure.toString();
        return text.isEmpty() ? failure.getClass().getName() : text;
    }
}
