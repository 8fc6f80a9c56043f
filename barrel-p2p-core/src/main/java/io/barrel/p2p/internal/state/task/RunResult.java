package io.barrel.p2p.internal.state.task;

/**
 * How a run ended.
 *
 * @param error the error; empty if the run did not fail
 */
public record RunResult(Kind kind, String error) {

    /** The run succeeded. */
    public static final RunResult DONE = new RunResult(Kind.DONE, "");

    /**
     * The run was interrupted or never began, because this node stops or is too busy. It does not count as an attempt.
     */
    public static final RunResult REQUEUED = new RunResult(Kind.REQUEUED, "");

    /** The run failed before the application's code was entered. It does not count either, and is repeated after a backoff. */
    public static final RunResult NOT_STARTED = new RunResult(Kind.REQUEUED, "it could not start");

    private static final int MAX_ERROR_LENGTH = 500;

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

    public static RunResult failed(String error) {
        return new RunResult(Kind.FAILED, error);
    }

    public static RunResult failed(Throwable failure) {
        String error = text(failure);
        return new RunResult(
                Kind.FAILED, error.length() <= MAX_ERROR_LENGTH ? error : error.substring(0, MAX_ERROR_LENGTH) + "…");
    }

    private static String text(Throwable failure) {
        try {
            String text = failure.toString();
            if (text != null && !text.isEmpty()) {
                return text;
            }
        } catch (RuntimeException | LinkageError e) {
            // The class of the failure is application code, too.
        }
        return failure.getClass().getName();
    }
}
