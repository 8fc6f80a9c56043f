package io.barrel.p2p.schedule;

/**
 * How a run ended.
 *
 * @param error the error; empty if the run did not fail
 */
record Result(Kind kind, String error) {

    /** The run succeeded. */
    static final Result DONE = new Result(Kind.DONE, "");

    /**
     * The run was interrupted or never began, because this node stops or is too busy. It does not count as an attempt.
     */
    static final Result PUT_BACK = new Result(Kind.PUT_BACK, "");

    private static final int LONGEST = 500;

    /** The kind of result; its word is the tag of the meter. */
    enum Kind {
        DONE("ok"),
        FAILED("failed"),
        PUT_BACK("interrupted");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        String word() {
            return word;
        }
    }

    static Result failed(String error) {
        return new Result(Kind.FAILED, error);
    }

    static Result failed(Throwable failure) {
        String error = text(failure);
        return new Result(Kind.FAILED, error.length() <= LONGEST ? error : error.substring(0, LONGEST) + "…");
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
